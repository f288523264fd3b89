"""Rules of the API that its OpenAPI document can't express, for the run of Schemathesis in tests/tests/shop/contract.rs.

A search has exactly one of three parameters. A cursor or context comes from an earlier response. A delta fits a copy. A key
belongs to one basket. An order names each item once. A cart belongs to the client with its cookie, under any name. Mail
can be sent to an e-mail address, a name is visible, and the country decides whether an address needs a postal code. At the desk's
API, a book has exactly one name, a search has no filters, a correction names a line of its order, and a tracking number has the form of
one. A till's file has the columns that the query names, a book's details follow the rules of its form, a correction changes the stock, and
a sale has either a price or a percentage. A gift card's code has enough letters and digits, and only a refund can be store credit.

Valid requests are changed to follow these rules, so that no check has to be disabled; invalid ones are sent as they are, except for the
cookie. Whole numbers in a path are written without a fraction.
"""

import contextlib
import itertools
import json
import os
import urllib.error
import urllib.parse
import urllib.request

import schemathesis
from schemathesis import GenerationMode

SHOP = os.environ["SHOP_ORIGIN"]
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
CURSOR = json.load(OPENER.open(SHOP + "/api/v1/books?limit=1"))["next"]  # from a response of this shop
LISTED_BY = {"topic", "limit", "cursor"}  # any other parameter turns the list of books into a search
NUMBERS = itertools.count(1)
CART = "/api/v1/cart"
cookies = {}  # of the one session whose cart this run fills
BY_TITLE = ("/api/insert", "/api/delete", "/api/list_all", "/addtocart", "/user")
TITLES = ("RPCs for Dummies.", "Xen and the Art of Surviving Graduate School.")
ADA = "contract@example.org"
ada = {}  # the cookie of a user of the classic cart API, once there is one
DESK = "/api/v1/desk/"
TILL_FILE = b"Receipt,Date,ISBN,Qty,Price\n815,2026-11-02 10:05,9780306406157,1,8.75\n"
TILL_COLUMNS = {"receipt": "Receipt", "date": "Date", "barcode": "ISBN", "quantity": "Qty", "price": "Price"}


def operator_token():
    with open(os.path.join(os.environ["DATA_DIR"], "operator.token")) as file:
        return file.read().strip()


@schemathesis.auth().apply_to(path_regex=f"^{DESK}")
class OperatorToken:
    def get(self, case, context):
        return operator_token()

    def set(self, case, data, context):
        case.headers["Authorization"] = f"Bearer {data}"


def signed_in():
    """The cookie of that user. A cart belongs to who holds it, so valid requests are those of that user."""
    if not ada:
        body = json.dumps({"email": ADA}).encode()
        made = urllib.request.Request(SHOP + "/createuser", body, {"Content-Type": "application/json"})
        name, value = OPENER.open(made).headers["Set-Cookie"].split(";")[0].split("=", 1)
        ada[name] = value
    return dict(ada)


def cart_of_known_titles(body):
    return dict(zip(TITLES, body.get("cart", {}).values()))


def user_to_store(body):
    """To store a cart, send it with the context from GET /user, as `context` or `version`. Without one, the request creates a user."""
    names = [name for name in ("context", "version") if name in body]
    if not names:
        return {**body, "email": f"contract-{next(NUMBERS)}@example.org", "cart": cart_of_known_titles(body)}
    cookie = "; ".join(f"{name}={value}" for name, value in signed_in().items())
    read = urllib.request.Request(f"{SHOP}/user?email={ADA}", headers={"Cookie": cookie})
    return {"email": ADA, "cart": cart_of_known_titles(body), names[0]: json.load(OPENER.open(read))["user"]["context"]}


def of_ada(case):
    case.cookies = signed_in()
    if case.path == "/user" and case.method == "POST":
        case.body = user_to_store(case.body)
    elif case.path == "/user":
        case.query["email"] = ADA
    elif case.path == "/addtocart":
        case.body = {"email": ADA, "cart": cart_of_known_titles(case.body)}
    else:
        case.body["userid"] = ADA
        if "item_name" in case.body:
            case.body["item_name"] = TITLES[0]


def make_reachable(customer):
    customer.update(name="Ada", email=ADA)
    for address in filter(None, (customer.get("address"), customer.get("billing_address"))):
        address.update(street="Main St 1", postal_code="10115", city="Berlin")


def name_ordered_item(case):
    """Replaces the item of a request by one that its order has. An unknown order is refused whatever the item is."""
    number = urllib.parse.quote(str(case.path_parameters["number"]), safe="%", errors="replace")
    request = urllib.request.Request(f"{SHOP}{DESK}orders/{number}", headers={"Authorization": f"Bearer {operator_token()}"})
    with contextlib.suppress(urllib.error.HTTPError):
        for line in json.load(OPENER.open(request)).get("lines", [])[:1]:
            case.body["item"] = line["item"]


def of_desk(case):
    query = case.query or {}
    if case.path.endswith("/till-sales"):
        case.body = TILL_FILE
        case.query = {**TILL_COLUMNS, "from": "2026-01-01", "preview": query.get("preview", False)}
        return
    query.pop("cursor", None)
    for name in ("isbn", "sku", "from"):
        query.pop(name, None)
    if "to" in query:
        query["to"] = "2099-12-31"
    if "q" in query:
        case.query = {"q": "ada"}
    if "Idempotency-Key" in (case.headers or {}):
        case.headers["Idempotency-Key"] = f"contract-{next(NUMBERS)}"
    if not isinstance(case.body, dict):
        return
    if "lines" in case.body:
        case.body["lines"] = [{"item": item} for item, _ in enumerate(case.body["lines"][:3], 1)]
    if case.path.endswith(("/cancel-line", "/credits")) and case.body.get("item") is not None:
        name_ordered_item(case)
    if case.path.endswith("/ship"):
        case.body.update(carrier="DHL", number="00340434", link=None)
    if case.path.endswith("/books"):
        case.body["details"] = {"isbn": "9780306406157", "title": "Emma"}
    if case.path.endswith("/books/{item}"):
        case.body = {"shelf": "Novels A"}
    if case.path.endswith("/corrections"):
        case.body["copies"] = case.body["copies"] or 1
    if case.path.endswith("/gift-cards") and case.body.get("code") is not None:
        case.body["code"] = f"7K2M-Q9XD-{next(NUMBERS):08}"
    if case.path.endswith("/payments") and case.body.get("method") == "store-credit":
        case.body["method"] = "cash"
    if case.path.endswith("/sale"):
        case.body = {"percent": 20}


@schemathesis.hook
def before_call(context, case, kwargs):
    if case.path.startswith(CART):
        case.cookies = dict(cookies)
    meta = case.meta
    if meta is None or meta.generation.mode != GenerationMode.POSITIVE:
        return
    if isinstance(item := (case.path_parameters or {}).get("item"), float):
        case.path_parameters["item"] = int(item)
    if case.path.startswith(DESK):
        of_desk(case)
        return
    if case.path in BY_TITLE:
        of_ada(case)
    if isinstance(case.body, dict) and "customer" in case.body:
        make_reachable(case.body["customer"])
    if case.path == "/api/v1/accounts" and isinstance(case.body, dict):
        case.body["email"] = f"contract-{next(NUMBERS)}@example.org"
    query = case.query or {}
    if case.path == "/search":
        present = [name for name in ("topic", "q", "id") if name in query]
        for name in present[1:]:
            del query[name]
        if not present:
            query["topic"] = "novels"
            case.query = query
    # A cursor is valid for one query only. CURSOR is that of a list by id.
    if "cursor" in query:
        if case.path == "/api/v1/orders" or (case.path in ("/search", "/api/v1/books") and not LISTED_BY.issuperset(query)):
            del query["cursor"]
        else:
            query["cursor"] = CURSOR
    if case.path == "/api/v1/lists/{id}" and isinstance(case.body, dict):
        case.body.pop("context", None)
        # Each request creates a list, and the shop limits new lists for each address.
        case.headers["X-Forwarded-For"] = f"2001:db8:{next(NUMBERS):x}::1"
    if case.path == "/api/v1/lists/{id}/sync" and isinstance(case.body, dict):
        case.body.pop("delta", None)
    if case.path == "/api/v1/orders" and isinstance(case.body, dict):
        case.body["lines"] = list({line["item"]: line for line in case.body["lines"]}.values())
    if case.path in ("/buy", "/api/v1/orders", f"{CART}/checkout") and "Idempotency-Key" in (case.headers or {}):
        case.headers["Idempotency-Key"] = f"contract-{next(NUMBERS)}"


@schemathesis.hook
def after_call(context, case, response):
    if case.path.startswith(CART):
        for sent in response.headers.get("set-cookie", []):
            name, value = sent.split(";")[0].split("=", 1)
            cookies[name] = value
