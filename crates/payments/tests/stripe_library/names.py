"""Compares names and values with the generated types of Stripe's library, and prints those that it does not know.

The library validates no request, so its types are read here. The input is JSON; see stripe_library.rs.
"""

import inspect
import json
import re
import sys
from collections.abc import Iterator, Mapping
from functools import cache
from types import UnionType
from typing import Any, Union, get_args, get_origin

import stripe
from stripe.params import DisputeListParams, RefundCreateParams, RefundListParams
from stripe.params.checkout import SessionCreateParams, SessionExpireParams, SessionListParams, SessionRetrieveParams
from typing_extensions import Literal, NotRequired, get_type_hints, is_typeddict

PARAMETERS: dict[str, Any] = {
    "CreateSession": SessionCreateParams,
    "RetrieveSession": SessionRetrieveParams,
    "ListSessions": SessionListParams,
    "ExpireSession": SessionExpireParams,
    "CreateRefund": RefundCreateParams,
    "ListDisputes": DisputeListParams,
    "ListRefunds": RefundListParams,
}
OBJECTS: dict[str, Any] = {
    "List": stripe.ListObject,
    "Session": stripe.checkout.Session,
    "CustomerDetails": stripe.checkout.Session.CustomerDetails,
    "Refund": stripe.Refund,
    "Dispute": stripe.Dispute,
    "BalanceTransaction": stripe.BalanceTransaction,
    "Error": stripe.ErrorObject,
    # Only this error has its codes as a type.
    "PaymentError": stripe.PaymentIntent.LastPaymentError,
}


@cache
def members(parameters: Any) -> dict[str, Any]:
    """Returns the members of a TypedDict, without the library's own options."""
    names_of_options = {"Mapping": Mapping, "StripeContext": stripe.StripeContext}
    hints = get_type_hints(parameters, localns=names_of_options, include_extras=True)
    return {name: hint for name, hint in hints.items() if name not in stripe.RequestOptions.__annotations__}


def alternatives(hint: Any) -> list[Any]:
    if get_origin(hint) in (Union, NotRequired, UnionType):
        return [alternative for argument in get_args(hint) for alternative in alternatives(argument)]
    return [hint]


def literals(hint: Any) -> set[str]:
    """Returns the values of an enum. The library also allows any string, for future values; that would check nothing."""
    return {value for option in alternatives(hint) if get_origin(option) is Literal for value in get_args(option) if value}


def child_types(hint: Any, key: str) -> Iterator[Any]:
    for option in alternatives(hint):
        if is_typeddict(option) and key in members(option):
            yield members(option)[key]
        elif get_origin(option) is list and key.isdigit():
            yield get_args(option)[0]
        elif get_origin(option) is dict:
            yield get_args(option)[1]


def accepts(hint: Any, value: str) -> bool:
    if values := literals(hint):
        return value in values
    options = alternatives(hint)
    return str in options or (int in options and value.isdigit()) or (bool in options and value in ("true", "false"))


def required_members(hint: Any) -> list[str]:
    tables = [members(option) for option in alternatives(hint) if is_typeddict(option)]
    return [name for table in tables for name, member in table.items() if get_origin(member) is not NotRequired]


def request_mistakes(operation: str, parameters: dict[str, str]) -> Iterator[str]:
    for name, value in parameters.items():
        hints = [PARAMETERS[operation]]
        prefix = ""
        for key in name.replace("]", "").split("["):
            hints = [child for hint in hints for child in child_types(hint, key)]
            prefix = f"{prefix}[{key}]" if prefix else key
            for member in (f"{prefix}[{member}]" for hint in hints for member in required_members(hint)):
                if not any(other.startswith(member) for other in parameters):
                    yield f"{operation}: {member} is missing"
        if not any(accepts(hint, value) for hint in hints):
            yield f"{operation}: {name}={value}"


def field_values(path: str) -> set[str]:
    """Returns the values of a field such as Refund.status: those of its type, or else those in its documentation."""
    name, field = path.split(".")
    if values := literals(OBJECTS[name].__annotations__[field]):
        return values
    documentation = re.search(rf'^    {field}: .*\n    """\n(.*)', inspect.getsource(OBJECTS[name]), re.MULTILINE)
    return set(re.findall(r"`(\w+)`", documentation[1])) if documentation else set()


def mistakes(usage: dict[str, Any]) -> Iterator[str]:
    if usage["version"] != stripe.api_version:
        yield f"version: {usage['version']}"
    for request in usage["requests"]:
        yield from request_mistakes(request["operation"], request["parameters"])
    for name, fields in usage["fields"].items():
        yield from (f"{name}: {field}" for field in fields if field not in OBJECTS[name].__annotations__)
    for path, values in usage["values"].items():
        yield from (f"{path}: {value}" for value in set(values) - field_values(path))


if __name__ == "__main__":
    for mistake in sorted(set(mistakes(json.load(sys.stdin)))):
        print(mistake)
