//! Which paths are pages, and which of those are only in English.

/// The paths of pages. Errors below them are always pages, whatever the client accepts.
pub(crate) const PATHS: [&str; 31] = [
    "/pages",
    "/products",
    "/product",
    "/collections",
    "/product-category",
    "/topics",
    "/authors",
    "/series",
    "/books",
    "/find",
    "/sale",
    "/lists",
    "/offline",
    "/cart",
    "/checkout",
    "/orders",
    "/gift-cards",
    "/sign-in",
    "/sign-up",
    "/sign-out",
    "/account",
    "/password",
    "/withdraw",
    "/newsletter",
    "/about",
    "/shop",
    "/language",
    "/desk",
    "/covers",
    "/static",
    "/api/docs",
];

/// Whether a path is among those of the pages for customers.
pub fn is_for_customers(path: &str) -> bool {
    path == "/" || is_under(path, &PATHS) && !is_under(path, &["/desk", "/covers", "/static"])
}

/// Whether a page is only in English: the API documentation.
pub(crate) fn is_english_only(path: &str) -> bool {
    is_under(path, &["/api/docs"])
}

/// Whether `path` is one of `bases` or below one of them.
pub fn is_under(path: &str, bases: &[&str]) -> bool {
    let under = |base: &&str| path.strip_prefix(*base).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    bases.iter().any(under)
}
