//! Statements in the form that PostgreSQL needs.

use std::fmt::Write as _;

/// The shape of a statement's parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Shape {
    /// One set of parameters.
    Once,
    /// Many keys, as an array.
    Keys,
    /// Many rows with this number of parameters, as an array for each parameter.
    Rows(usize),
}

/// A statement with the shape of its parameters.
pub(crate) type Statement = (Shape, &'static str);

/// Combines these statements into one for PostgreSQL. If there are several, they must change different tables, because none
/// sees the changes of the others.
pub(crate) fn combined(statements: &[Statement]) -> String {
    if let [(shape, statement)] = statements {
        return translated(statement, *shape, 0);
    }
    let mut parameters = 0;
    let change = |(index, (shape, statement)): (usize, &Statement)| {
        let change = format!("change{index} as ({})", translated(statement, *shape, parameters));
        parameters += if let Shape::Rows(columns) = shape { *columns } else { 1 };
        change
    };
    format!("with {} select 1", statements.iter().enumerate().map(change).collect::<Vec<_>>().join(", "))
}

/// Returns the table that an `insert`, `update` or `delete` changes.
pub(crate) fn changed_table(statement: &str) -> &str {
    let mut words = statement.split_whitespace();
    let verb = words.next().unwrap_or_default();
    words.nth(usize::from(verb != "update")).unwrap_or_default()
}

/// Translates a statement for PostgreSQL. Depending on `shape`, a parameter like `?1` becomes `$1`, an array, or a column of
/// the given rows. The arrays of those rows are numbered after `before` other parameters.
fn translated(statement: &str, shape: Shape, before: usize) -> String {
    match shape {
        Shape::Once => with_parameters(statement, "$"),
        Shape::Keys => with_parameters(&statement.replace("= ?1", "= any(?1)"), "$"),
        Shape::Rows(columns) => {
            let list = |prefix: &str, before: usize| {
                (1..=columns).map(|n| format!("{prefix}{}", before + n)).collect::<Vec<_>>().join(", ")
            };
            let given = format!("unnest({}) as given ({})", list("$", before), list("p", 0));
            let statement = with_parameters(statement, "p");
            if let Some((head, tail)) = statement.split_once(" values (") {
                let (row, tail) = tail.split_once(')').unwrap_or((tail, ""));
                return format!("{head} select {row} from {given}{tail}");
            }
            let word = if statement.starts_with("delete") { "using" } else { "from" };
            statement.replacen(" where ", &format!(" {word} {given} where "), 1)
        }
    }
}

/// Replaces the question mark of each parameter.
fn with_parameters(statement: &str, mark: &str) -> String {
    let mut parts = statement.split('?');
    let mut translated = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        write!(translated, "{mark}{part}").expect("a String never fails");
    }
    translated
}

#[cfg(test)]
mod tests {
    use super::{Shape, changed_table, combined};

    #[test]
    fn a_statement_keeps_its_meaning_for_one_row_many_keys_and_many_rows() {
        for (statement, shape, expected) in [
            ("select a from t where b = ?2 and a > ?1", Shape::Once, "select a from t where b = $2 and a > $1"),
            ("select a from t where a = ?1", Shape::Keys, "select a from t where a = any($1)"),
            (
                "insert into t (a, b) values (1, ?1) on conflict (a) do update set b = excluded.b",
                Shape::Rows(1),
                "insert into t (a, b) select 1, p1 from unnest($1) as given (p1) on conflict (a) do update set b = excluded.b",
            ),
            (
                "update t set b = ?2 where a = ?1",
                Shape::Rows(2),
                "update t set b = p2 from unnest($1, $2) as given (p1, p2) where a = p1",
            ),
            ("delete from t where a = ?1", Shape::Rows(1), "delete from t using unnest($1) as given (p1) where a = p1"),
        ] {
            assert_eq!(combined(&[(shape, statement)]), expected);
        }
    }

    #[test]
    fn changes_of_several_tables_are_one_statement() {
        let insert = "insert into t (a, b) values (?1, ?2)";
        let update = "update s set a = ?1";
        let delete = "delete from r where a = ?1";
        assert_eq!(
            combined(&[(Shape::Rows(2), insert), (Shape::Rows(1), delete)]),
            "with change0 as (insert into t (a, b) select p1, p2 from unnest($1, $2) as given (p1, p2)), \
             change1 as (delete from r using unnest($3) as given (p1) where a = p1) select 1"
        );
        assert_eq!([insert, update, delete].map(changed_table), ["t", "s", "r"]);
    }
}
