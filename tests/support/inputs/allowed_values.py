"""The values that a question allows, and the answers under which it is asked."""

from facts.answer_text import MAX_SECONDS
from facts.question_bank import NO_LIMIT, PROPOSE, UNKNOWN, by_id


def allowed(question):
    """Return each word of a question and the ends of its range; free text has its own tests."""
    values = {
        "word": [*question.words],
        "count": [question.least, question.most, *(NO_LIMIT for _ in question.words)],
        "duration": [question.least, MAX_SECONDS, NO_LIMIT],
        "site": [*question.words, "DR"],
    }.get(question.kind, [])
    if values and question.may_be_unknown:
        values.append(UNKNOWN)
    if question.may_be_proposed:
        values.append(PROPOSE)
    return list(dict.fromkeys(values))


def asking(question, value):
    """Return an answer together with those under which it is asked for and fits."""
    bank, answers = by_id(question.entity), {}
    for condition in question.ask_when[:1]:
        for other, words in condition.items():
            answers |= asking(bank[other], words[0])
    for other, table in question.choices_for.items():
        fitting = [word for word in bank[other].words if value in table.get(word, ())]
        if fitting and answers.get(other) not in fitting:
            answers |= asking(bank[other], fitting[-1])
    return answers | {question.id: value}
