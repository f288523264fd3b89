"""Checks the shop and the simulation of Square against Square's own library. Prints one line for each fault.

Standard input has the simulation's address, its token and log, and the source of the structs into which the shop reads responses.
"""

import json
import re
import sys
import typing

import pydantic
from square import Square
from square.types.batch_get_catalog_objects_response import BatchGetCatalogObjectsResponse
from square.types.catalog_item_variation import CatalogItemVariation
from square.types.catalog_object import CatalogObject_ItemVariation
from square.types.error import Error
from square.types.list_locations_response import ListLocationsResponse
from square.types.location import Location
from square.types.money import Money
from square.types.order import Order
from square.types.order_line_item import OrderLineItem
from square.types.order_return import OrderReturn
from square.types.order_return_line_item import OrderReturnLineItem
from square.types.search_orders_query import SearchOrdersQuery
from square.types.search_orders_response import SearchOrdersResponse
from square.types.tender import Tender

RESPONSES = {
    "GET /v2/locations": ListLocationsResponse,
    "POST /v2/orders/search": SearchOrdersResponse,
    "POST /v2/catalog/batch-retrieve": BatchGetCatalogObjectsResponse,
}
# The library's types for each of the shop's structs.
STRUCTS = {
    "ApiError": [Error],
    "CatalogObject": [CatalogObject_ItemVariation],
    "CatalogObjects": [BatchGetCatalogObjectsResponse],
    "Errors": list(RESPONSES.values()),
    "LineItem": [OrderLineItem, OrderReturnLineItem],
    "Location": [Location],
    "Locations": [ListLocationsResponse],
    "Money": [Money],
    "Order": [Order],
    "OrderPage": [SearchOrdersResponse],
    "Return": [OrderReturn],
    "Tender": [Tender],
    "Variation": [CatalogItemVariation],
}


def literals(annotation: typing.Any) -> set[str]:
    """Returns the values of an enumeration. The library accepts any other value too."""
    if typing.get_origin(annotation) is typing.Literal:
        return set(typing.get_args(annotation))
    return set().union(*map(literals, typing.get_args(annotation)))


def faults(value: typing.Any) -> typing.Iterator[str]:
    """Names the fields and values of a parsed object that the library doesn't know."""
    if isinstance(value, list):
        for element in value:
            yield from faults(element)
    elif isinstance(value, pydantic.BaseModel):
        kind = type(value)
        yield from (f"{kind.__name__} has no {name}" for name in value.model_extra or {})
        for name in value.model_fields_set & kind.model_fields.keys():
            field, known = getattr(value, name), literals(kind.model_fields[name].annotation)
            if isinstance(field, str) and known and field not in known:
                yield f"{kind.__name__}.{name} is never {field}"
            yield from faults(field)


def check(given: dict[str, typing.Any]) -> typing.Iterator[str]:
    client = Square(token=given["token"], base_url=given["url"])
    version = client._client_wrapper.get_headers()["Square-Version"]
    calls = dict(zip(RESPONSES, [client.locations.list, client.orders.search, client.catalog.batch_get]))
    for entry in given["log"]:
        if entry["version"] != version:
            yield f"the library has version {version}"
        yield from faults(RESPONSES[entry["target"]].model_validate(entry["response"]))
        request = entry["request"] or {}
        yield from faults(SearchOrdersQuery.model_validate(request.get("query", {})))
        # The library refuses a parameter that it doesn't know.
        yield from faults(calls[entry["target"]](**request))
    for struct, body in re.findall(r"struct (\w+) \{(.*?)\n\}", given["structs"], re.S):
        for name in re.findall(r"pub\S* (\w+):", body):
            yield from (f"{kind.__name__} has no {name}" for kind in STRUCTS[struct] if name not in kind.model_fields)


for fault in sorted(set(check(json.load(sys.stdin)))):
    print(fault)
