//! Queries on PostgreSQL.

use crate::session::Session;
use crate::statement::{Shape, Statement, changed_table, combined};
use crate::warnings::Warnings;
use crate::{Data, Error, Result, Row, Rows, Servers, Value};
use sqlx::postgres::{PgArguments, PgConnection, PgRow};
use sqlx::{Arguments as _, AssertSqlSafe};
use std::borrow::Cow;
use std::cell::{LazyCell, RefCell};
use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::runtime::Builder;

/// Maximum duration of a statement. The longest reads a page of a list.
const STATEMENT_TIMEOUT: Duration = Duration::from_secs(10);
/// Further time for each row that a statement changes. An opening stock is one statement.
const ROW_TIMEOUT: Duration = Duration::from_millis(2);
/// Interval between checks for a new primary while a commit has no answer.
const FAILOVER_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// A connection to PostgreSQL. Its methods wait for the server, so they must not be called by asynchronous code.
pub struct Postgres {
    session: Arc<Session>,
    warnings: LazyCell<Warnings>,
    servers: Servers,
    /// When the server started.
    started: String,
    statements: RefCell<HashMap<Vec<Statement>, Arc<str>>>,
    /// The changes of a transaction that are not sent yet; `None` outside of one.
    changes: RefCell<Option<Box<Changes>>>,
}

/// Changes of different tables, which are sent in one statement: each statement costs a round trip.
#[derive(Default)]
struct Changes {
    statements: Vec<Statement>,
    arguments: PgArguments,
    rows: u32,
}

impl Changes {
    fn contain_table_of(&self, statement: &str) -> bool {
        self.statements.iter().any(|(_, other)| changed_table(other) == changed_table(statement))
    }
}

/// Statements that create the tables of a schema, and later change them.
#[derive(Clone, Copy, Debug)]
pub struct SharedTables {
    pub schema: &'static str,
    /// The statements for each version. Append only.
    pub steps: &'static [&'static str],
}

impl Postgres {
    /// Connects to the server that accepts writes.
    pub fn connect(servers: &Servers) -> Result<Self> {
        let runtime = Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(|error| Error::NoServer(format!("this process can't connect: {error}")))?;
        let primary = runtime.block_on(servers.connect())?;
        Ok(Self {
            session: Session::new(runtime, primary.connection),
            warnings: LazyCell::new(Warnings::new),
            servers: servers.clone(),
            started: primary.started,
            statements: RefCell::default(),
            changes: RefCell::default(),
        })
    }

    /// The start time of the server. It changes with a restart and with a failover.
    pub fn server_start(&self) -> &str {
        &self.started
    }

    /// Uses the tables of this schema.
    ///
    /// # Errors
    /// If the server does not answer.
    pub fn use_schema(&self, schema: &str) -> Result<()> {
        self.script(&format!("set search_path to {schema}")).map(drop)
    }

    /// Uses these tables, and creates or changes them first if necessary.
    ///
    /// # Errors
    /// If the tables belong to a later version of this program, the database does not fit, or the server refuses.
    pub fn open(&self, tables: SharedTables) -> Result<()> {
        let SharedTables { schema, steps } = tables;
        self.check_encoding()?;
        self.session.run(async |_: &mut PgConnection| self.servers.reject_shared_sessions().await)?;
        // Several replicas may start at once.
        self.begin(&format!("begin; select pg_advisory_xact_lock(hashtext('{schema}'))"))?;
        // Creating an existing schema would need the right to create one.
        if self.script(&format!("select 1 from pg_namespace where nspname = '{schema}'"))?.is_empty() {
            self.script(&format!("create schema {schema}"))?;
        }
        self.use_schema(schema)?;
        if self
            .script(&format!("select 1 from pg_tables where schemaname = '{schema}' and tablename = 'version'"))?
            .is_empty()
        {
            self.script(
                "create table version (only_one bigint primary key check (only_one = 1), version bigint not null,
                    works_since bigint not null); insert into version values (1, 0, 0)",
            )?;
        }
        let stored = self.script("select version from version")?;
        let version: usize = stored.first().map(Row::from).ok_or(Error::NoRow)?.get("version")?;
        if version > steps.len() {
            return Err(Error::Unusable(format!(
                "the tables in {schema} have version {version}, but this program only supports up to {}: run a later \
                 version",
                steps.len()
            )));
        }
        for (before, step) in steps.iter().enumerate().skip(version) {
            let after = before + 1;
            // `works_since` locks out every program that lacks this step.
            self.script(&format!("{step}; update version set version = {after}, works_since = {after}"))?;
        }
        self.commit()
    }

    /// Refuses a database that can't store every text. `SQL_ASCII` can: it keeps the bytes as they are.
    fn check_encoding(&self) -> Result<()> {
        let rows = self.script("select current_setting('server_encoding') as encoding")?;
        let encoding: String = rows.first().map(Row::from).ok_or(Error::NoRow)?.get("encoding")?;
        if matches!(encoding.as_str(), "UTF8" | "SQL_ASCII") {
            return Ok(());
        }
        Err(Error::Unusable(format!(
            "the database has the encoding {encoding}, which can't store most characters. Create one with `createdb \
             --encoding UTF8 --locale C --template template0`, and move existing data there with `bookend store copy`"
        )))
    }

    /// Runs statements without parameters in one round trip, and returns all rows.
    pub fn script(&self, statements: &str) -> Result<Vec<PgRow>> {
        let statements = AssertSqlSafe(statements.to_owned());
        self.wait(0, async |connection: &mut PgConnection| sqlx::raw_sql(statements).fetch_all(connection).await)
    }

    /// Begins a transaction with the statements `begin`, and returns their rows. Its changes may be sent later than they are made,
    /// but before the next query.
    pub fn begin(&self, begin: &str) -> Result<Vec<PgRow>> {
        self.session.begin_transaction()?;
        let rows = self.script(begin)?;
        *self.changes.borrow_mut() = Some(Box::default());
        Ok(rows)
    }

    /// Ends the transaction without its changes.
    ///
    /// # Errors
    /// If the server does not answer.
    pub fn rollback(&self) -> Result<()> {
        *self.changes.borrow_mut() = None;
        self.session.end_transaction();
        self.script("rollback").map(drop)
    }

    /// Commits the transaction. Waits as long as the server does, because a standby may have to confirm, but not after another
    /// server has become the primary.
    ///
    /// If the transaction has changed or locked a row, the synchronous standbys then have it, and everything that it has read.
    ///
    /// # Errors
    /// After an error, the transaction may be committed or not, and may be visible although no standby has it.
    pub fn commit(&self) -> Result<()> {
        self.commit_and_query("").map(drop)
    }

    /// Like [`Self::commit`], and returns the rows of the statements `after`, which follow in the same round trip.
    pub fn commit_and_query(&self, after: &str) -> Result<Vec<PgRow>> {
        self.send_changes()?;
        *self.changes.borrow_mut() = None;
        self.session.end_transaction();
        let commit = sqlx::raw_sql(AssertSqlSafe(format!("commit; {after}")));
        let (rows, has_warning) = self.session.run(async |connection: &mut PgConnection| {
            tokio::select! {
                result = self.warnings.watch(commit.fetch_all(connection)) => Ok(result),
                () = self.wait_for_failover() => Err(Error::NoServer("another server has become the primary".into())),
            }
        })?;
        let rows = rows?;
        // The server reports success, with a warning, if the wait for its standby is cancelled.
        if has_warning {
            return Err(Error::NoServer("the commit was not confirmed by a synchronous standby".into()));
        }
        Ok(rows)
    }

    async fn wait_for_failover(&self) {
        for checks in 1_u64.. {
            tokio::time::sleep(FAILOVER_CHECK_INTERVAL).await;
            if self.servers.have_moved(&self.started).await {
                return;
            }
            if checks % 10 == 2 {
                tracing::warn!("a commit is waiting for PostgreSQL: its synchronous standby may be down");
            }
        }
    }

    /// Waits for a statement that changes this many rows.
    fn wait<T>(&self, rows: u32, work: impl AsyncFnOnce(&mut PgConnection) -> sqlx::Result<T>) -> Result<T> {
        let timeout = STATEMENT_TIMEOUT + ROW_TIMEOUT * rows;
        let done = self
            .session
            .run(async |connection: &mut PgConnection| tokio::time::timeout(timeout, work(connection)).await);
        done.map_err(|_| Error::NoServer(format!("PostgreSQL did not answer within {} s", timeout.as_secs())))?
            .map_err(Error::from)
    }

    /// Runs a query, after the changes that were made before.
    fn query(&self, statement: &'static str, shape: Shape, arguments: PgArguments) -> Result<Vec<PgRow>> {
        self.send_changes()?;
        self.run(&[(shape, statement)], arguments, 0)
    }

    /// Sends the changes that were made so far. After an error here, nothing is committed.
    pub fn send_changes(&self) -> Result<()> {
        let changes = self.changes.borrow_mut().as_mut().map_or_default(std::mem::take);
        if changes.statements.is_empty() {
            Ok(())
        } else {
            self.run(&changes.statements, changes.arguments, changes.rows).map(drop)
        }
    }

    fn run(&self, statements: &[Statement], arguments: PgArguments, rows: u32) -> Result<Vec<PgRow>> {
        let cached = self.statements.borrow().get(statements).cloned();
        let text = cached.unwrap_or_else(|| {
            let text: Arc<str> = combined(statements).into();
            self.statements.borrow_mut().insert(statements.to_vec(), text.clone());
            text
        });
        let query = sqlx::query_with(AssertSqlSafe(text), arguments);
        self.wait(rows, async |connection: &mut PgConnection| query.fetch_all(connection).await)
    }
}

/// Texts of PostgreSQL can't contain the character 0. JSON has it as `\\u0000`, which stays.
fn storable(text: &str) -> String {
    text.replace('\0', "")
}

fn add<'a, T>(arguments: &mut PgArguments, value: T) -> Result<()>
where
    T: sqlx::Encode<'a, sqlx::Postgres> + sqlx::Type<sqlx::Postgres> + 'a,
{
    arguments.add(value).map_err(|error| sqlx::Error::Encode(error).into())
}

fn read_all(rows: &[PgRow], read: &mut dyn FnMut(&Row<'_>) -> Result<()>) -> Result<()> {
    rows.iter().try_for_each(|row| read(&Row::from(row)))
}

/// The values of one parameter in many rows.
enum Column {
    Int(Vec<Option<i64>>),
    Bool(Vec<Option<bool>>),
    Text(Vec<Option<String>>),
    Bytes(Vec<Option<Vec<u8>>>),
}

impl Column {
    fn from_value(value: &Value<'_>) -> Self {
        match value {
            Value::Int(_) => Self::Int(Vec::new()),
            Value::Bool(_) => Self::Bool(Vec::new()),
            Value::Text(_) => Self::Text(Vec::new()),
            Value::Bytes(_) => Self::Bytes(Vec::new()),
        }
    }

    fn push(&mut self, value: &Value<'_>) {
        match (self, value) {
            (Self::Int(column), Value::Int(value)) => column.push(*value),
            (Self::Bool(column), Value::Bool(value)) => column.push(*value),
            (Self::Text(column), Value::Text(value)) => column.push(value.as_deref().map(storable)),
            (Self::Bytes(column), Value::Bytes(value)) => column.push(value.as_deref().map(<[u8]>::to_owned)),
            _ => unreachable!("the rows of a statement have one type"),
        }
    }

    fn add_to(self, arguments: &mut PgArguments) -> Result<()> {
        match self {
            Self::Int(column) => add(arguments, column),
            Self::Bool(column) => add(arguments, column),
            Self::Text(column) => add(arguments, column),
            Self::Bytes(column) => add(arguments, column),
        }
    }
}

impl Data for Postgres {
    fn query(
        &self,
        statement: &'static str,
        parameters: &[Value<'_>],
        read: &mut dyn FnMut(&Row<'_>) -> Result<()>,
    ) -> Result<()> {
        let mut arguments = PgArguments::default();
        for parameter in parameters {
            match parameter {
                Value::Int(number) => add(&mut arguments, *number)?,
                Value::Bool(is_true) => add(&mut arguments, *is_true)?,
                Value::Text(text) => add(&mut arguments, text.as_deref().map(storable))?,
                Value::Bytes(bytes) => add(&mut arguments, bytes.clone().map(Cow::into_owned))?,
            }
        }
        read_all(&self.query(statement, Shape::Once, arguments)?, read)
    }

    fn query_each(
        &self,
        statement: &'static str,
        keys: &[Value<'_>],
        read: &mut dyn FnMut(&Row<'_>) -> Result<()>,
    ) -> Result<()> {
        let Some(first) = keys.first() else { return Ok(()) };
        let mut column = Column::from_value(first);
        for key in keys {
            column.push(key);
        }
        let mut arguments = PgArguments::default();
        column.add_to(&mut arguments)?;
        read_all(&self.query(statement, Shape::Keys, arguments)?, read)
    }

    fn change_each(&self, statement: &'static str, rows: &mut dyn Rows) -> Result<()> {
        let mut columns: Vec<Column> = Vec::new();
        let mut keep = |row: &[Value<'_>]| {
            if columns.is_empty() {
                columns.extend(row.iter().map(Column::from_value));
            }
            columns.iter_mut().zip(row).for_each(|(column, value)| column.push(value));
            Ok(())
        };
        let mut count = 0;
        while rows.next(&mut keep)? {
            count += 1;
        }
        if columns.is_empty() {
            return Ok(());
        }
        let change = (Shape::Rows(columns.len()), statement);
        if self.changes.borrow().as_ref().is_some_and(|changes| changes.contain_table_of(statement)) {
            self.send_changes()?;
        }
        let mut add = |arguments: &mut PgArguments| columns.drain(..).try_for_each(|column| column.add_to(arguments));
        if let Some(changes) = self.changes.borrow_mut().as_mut() {
            changes.statements.push(change);
            changes.rows += count;
            return add(&mut changes.arguments);
        }
        let mut arguments = PgArguments::default();
        add(&mut arguments)?;
        self.run(&[change], arguments, count).map(drop)
    }

    fn is_shared(&self) -> bool {
        true
    }
}
