"""The order list on screen."""

from streamlit.testing.v1 import AppTest


def page():
    import streamlit as st

    from knowledge.search.proposals.variants import recommended
    from screens.results import order
    from screens.session import state
    from tests.support.designs.sized_designs import AS_OF, sized_design

    if "test-started" not in st.session_state:
        st.session_state["test-started"] = True
        state.commit_edited_design(
            sized_design({"A": {"host_count": 2, "host_cores": 16}, "APP": {"instances": 6}})
        )
    st.session_state["order-basis"] = st.session_state["order-prices"] = True
    order.show_order_list(recommended(state.design(), AS_OF))


def test_choosing_an_edition_changes_the_list():
    app = AppTest.from_function(page, default_timeout=60).run()
    assert not app.exception
    assert "| 96 |" in app.markdown[0].value
    app.radio[0].set_value("datacenter").run()
    assert "Datacenter" in app.markdown[0].value
    assert "| 32 |" in app.markdown[0].value
