"""What an inventory adds up to, and the doubts that it raises."""

from facts.inventory.doubts import find_inventory_doubts


def totals(inventory):
    fields = ("processors", "memory_gb", "disk_gb")
    sums = (sum(getattr(vm, field) or 0 for vm in inventory.machines) for field in fields)
    return len(inventory.machines), *sums


def asked(inventory):
    return [doubt.kind for doubt in find_inventory_doubts(inventory.machines, ())]
