package queues

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// postgres stores one sink's tables in a dedicated schema. The position commits with the rows, so a
// restored database resumes correctly and only one of two competing leaders can write.
type postgres struct {
	conn     *pgx.Conn
	schema   string // quoted identifier
	sink     string
	position string
}

var schemaName = regexp.MustCompile(`^[a-z_][a-z0-9_]{0,62}$`)

// postgresConfig parses the address, ignoring credentials in the environment and in password files.
func postgresConfig(s *Settings) (config *pgx.ConnConfig, encrypted bool, err error) {
	u, err := url.Parse(s.Address)
	if err != nil || u.User != nil {
		return nil, false, errors.New("must be a URL without a user name or password: send them in their own fields")
	}
	mode := "verify-full"
	for name, values := range u.Query() {
		if name != "sslmode" || !(values[0] == "disable" || values[0] == "require" || values[0] == "verify-full") {
			return nil, false, errors.New("can only have the parameter sslmode=verify-full (the default), sslmode=require or sslmode=disable")
		}
		mode = values[0]
	}
	database := strings.TrimPrefix(u.Path, "/")
	if database == "" || u.Hostname() == "" {
		return nil, false, errors.New("must name a database, as in postgres://db.internal:5432/warehouse")
	}
	if !schemaName.MatchString(s.Subject) {
		return nil, false, fmt.Errorf("needs a subject that is a valid schema name, such as %s, not %q", DefaultSubject, s.Subject)
	}
	u.RawQuery = url.Values{"sslmode": {mode}, "passfile": {""}, "servicefile": {""}}.Encode()
	u.User = url.UserPassword(s.User, s.Secret)
	config, err = pgx.ParseConfig(u.String())
	if err != nil {
		return nil, false, errors.New("is not a database URL")
	}
	config.User, config.Password = s.User, s.Secret
	useFirstWritableHost(config)
	config.RuntimeParams = map[string]string{"application_name": "scrip", "client_encoding": "UTF8"}
	config.DefaultQueryExecMode = pgx.QueryExecModeCacheDescribe // named statements break behind PgBouncer
	return config, mode != "disable", nil
}

func openPostgres(ctx context.Context, s *Settings, sink string, dial Dial) (Tables, error) {
	config, encrypted, err := postgresConfig(s)
	if err != nil {
		return nil, fmt.Errorf("the address %w", err)
	}
	config.DialFunc = dial(encrypted).DialContext
	// the dialer resolves and filters addresses
	config.LookupFunc = func(_ context.Context, host string) ([]string, error) { return []string{host}, nil }
	conn, err := pgx.ConnectConfig(ctx, config)
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	p := &postgres{conn: conn, schema: pgx.Identifier{s.Subject}.Sanitize(), sink: sink}
	if err := p.migrate(ctx, s.Subject); err != nil {
		p.Close()
		return nil, fmt.Errorf("create the tables: %w", err)
	}
	return p, nil
}

func (p *postgres) Place() string { return p.position }

func (p *postgres) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), connectTimeout)
	defer cancel()
	_ = p.conn.Close(ctx) // commits are unaffected
}

// migrate creates missing tables and columns and loads the position.
func (p *postgres) migrate(ctx context.Context, schema string) error {
	return p.inTransaction(ctx, func(tx pgx.Tx) error {
		run := func(sql string, args ...any) error {
			_, err := tx.Exec(ctx, sql, args...)
			return err
		}
		if err := run(`SELECT pg_advisory_xact_lock(hashtextextended('scrip ' || $1, 0))`, schema); err != nil {
			return err
		}
		var exists bool // the user may lack permission to create schemas
		if err := tx.QueryRow(ctx, `SELECT EXISTS (SELECT FROM pg_namespace WHERE nspname = $1)`, schema).Scan(&exists); err != nil {
			return err
		}
		if !exists {
			if err := run(`CREATE SCHEMA ` + p.schema); err != nil {
				return err
			}
		}
		if err := run(`CREATE TABLE IF NOT EXISTS ` + p.schema + `.progress (sink text PRIMARY KEY, version integer NOT NULL, place text NOT NULL, up_to timestamptz)`); err != nil {
			return err
		}
		var sink string
		var version int
		err := tx.QueryRow(ctx, `SELECT sink, version, place FROM `+p.schema+`.progress`).Scan(&sink, &version, &p.position)
		switch {
		case err != nil && !errors.Is(err, pgx.ErrNoRows):
			return err
		case err == nil && sink != p.sink:
			return fmt.Errorf("the schema %s belongs to the sink %s: choose another subject, or drop the schema", schema, sink)
		case version > tablesVersion:
			return fmt.Errorf("the tables in the schema %s were created by a newer version of Scrip", schema)
		case version == tablesVersion:
			return nil
		}
		for _, t := range tables {
			for _, sql := range p.createSQL(&t) {
				if err := run(sql); err != nil {
					return err
				}
			}
		}
		p.position = ""
		return run(`INSERT INTO `+p.schema+`.progress VALUES ($1, $2, '') ON CONFLICT (sink) DO UPDATE SET version = $2, place = ''`, p.sink, tablesVersion)
	})
}

// createSQL returns statements that create or extend a table.
func (p *postgres) createSQL(t *table) (sql []string) {
	name := p.schema + "." + t.name
	sql = append(sql, fmt.Sprintf(`CREATE TABLE IF NOT EXISTS %s (%s %s PRIMARY KEY)`, name, t.columns[0].name, t.columns[0].kind))
	for _, c := range t.columns[1:] {
		sql = append(sql, fmt.Sprintf(`ALTER TABLE %s ADD COLUMN IF NOT EXISTS %s %s`, name, c.name, c.kind))
	}
	for _, c := range t.indexed {
		sql = append(sql, fmt.Sprintf(`CREATE INDEX IF NOT EXISTS %s_%s ON %s (%s)`, t.name, c, name, c))
	}
	return sql
}

// upsertSQL returns the statement that upserts rows from a JSON array.
func (p *postgres) upsertSQL(t *table) string {
	var set []string
	for _, c := range t.columns[1:] {
		set = append(set, fmt.Sprintf("%s = EXCLUDED.%[1]s", c.name))
	}
	var names []string
	for _, c := range t.columns {
		names = append(names, c.name)
	}
	list := strings.Join(names, ", ")
	return fmt.Sprintf(`INSERT INTO %[1]s.%[2]s (%[3]s) SELECT %[3]s FROM jsonb_populate_recordset(NULL::%[1]s.%[2]s, $1::jsonb) ON CONFLICT (%[4]s) DO UPDATE SET %[5]s`,
		p.schema, t.name, list, t.columns[0].name, strings.Join(set, ", "))
}

func (p *postgres) Put(ctx context.Context, b *Batch) ([]RefusedRow, error) {
	rejected, err := p.put(ctx, b, false)
	if isDataError(err) { // a deferred constraint failed at commit, which does not identify the row
		return p.put(ctx, b, true)
	}
	return rejected, err
}

// put writes the batch in one transaction. If immediate is set, no constraint is deferred.
func (p *postgres) put(ctx context.Context, b *Batch, immediate bool) (rejected []RefusedRow, err error) {
	err = p.inTransaction(ctx, func(tx pgx.Tx) error {
		if immediate {
			if _, err := tx.Exec(ctx, `SET CONSTRAINTS ALL IMMEDIATE`); err != nil {
				return err
			}
		}
		done, err := tx.Exec(ctx, `UPDATE `+p.schema+`.progress SET place = $1, up_to = $2 WHERE sink = $3 AND place = $4`, b.Place, b.Until, p.sink, p.position)
		if err != nil {
			return err
		}
		if done.RowsAffected() != 1 {
			return ErrMoved
		}
		if b.Anew {
			if err := p.truncate(ctx, tx); err != nil {
				return err
			}
		}
		for i := range tables {
			rows, err := p.putRows(ctx, tx, &tables[i], reflect.ValueOf(tables[i].rows(b)))
			if err != nil {
				return fmt.Errorf("write %s: %w", tables[i].name, err)
			}
			rejected = append(rejected, rows...)
		}
		return p.applyDeletions(ctx, tx, b)
	})
	if err != nil {
		return nil, err
	}
	p.position = b.Place
	return rejected, nil
}

func (p *postgres) truncate(ctx context.Context, tx pgx.Tx) error {
	var names []string
	for _, t := range tables {
		names = append(names, p.schema+"."+t.name)
	}
	_, err := tx.Exec(ctx, `TRUNCATE `+strings.Join(names, ", "))
	return err
}

// applyDeletions applies campaign deletions and customer erasures.
func (p *postgres) applyDeletions(ctx context.Context, tx pgx.Tx, b *Batch) error {
	run := func(ids []string, statements ...string) error {
		for _, sql := range statements {
			if len(ids) == 0 {
				return nil
			}
			if _, err := tx.Exec(ctx, strings.ReplaceAll(sql, "$schema", p.schema), ids); err != nil {
				return err
			}
		}
		return nil
	}
	if err := run(b.Ended, `UPDATE $schema.campaigns SET deleted = true WHERE id = ANY($1)`, `UPDATE $schema.codes SET deleted = true WHERE campaign_id = ANY($1)`); err != nil {
		return err
	}
	// Rows from before a merge have the former customer IDs.
	const withErased = `WITH RECURSIVE erased(id) AS (SELECT unnest($1::text[]) UNION SELECT c.id FROM $schema.customers c JOIN erased ON c.merged_into = erased.id) `
	return run(b.Erased, withErased+`UPDATE $schema.ledger SET reason = NULL WHERE code_id IN (SELECT id FROM $schema.codes WHERE customer_id IN (SELECT id FROM erased))`,
		withErased+`UPDATE $schema.codes SET metadata = NULL, customer_id = NULL WHERE customer_id IN (SELECT id FROM erased)`,
		withErased+`UPDATE $schema.orders SET metadata = NULL WHERE customer_id IN (SELECT id FROM erased)`,
		withErased+`DELETE FROM $schema.customers WHERE id IN (SELECT id FROM erased)`)
}

// putRows writes rows in bulk, falling back to one at a time if any is rejected.
func (p *postgres) putRows(ctx context.Context, tx pgx.Tx, t *table, rows reflect.Value) (rejected []RefusedRow, err error) {
	if rows.Len() == 0 {
		return nil, nil
	}
	sql := p.upsertSQL(t)
	err = execInSavepoint(ctx, tx, sql, rows.Interface())
	if !isDataError(err) {
		return nil, err
	}
	for i := range rows.Len() {
		row := rows.Index(i)
		rejection := execInSavepoint(ctx, tx, sql, []any{row.Interface()})
		if rejection == nil {
			continue
		}
		if !isDataError(rejection) {
			return nil, rejection
		}
		omitted, err := p.putStorableColumns(ctx, tx, t, row)
		if err != nil && !isDataError(err) {
			return nil, err
		}
		reason := rejection.Error()
		if err == nil && len(omitted) > 0 {
			reason = fmt.Sprintf("written without %s: %s", strings.Join(omitted, ", "), reason)
		}
		rejected = append(rejected, RefusedRow{t.name, row.Field(0).String(), reason})
	}
	return rejected, nil
}

// putStorableColumns writes a rejected row without the values that the database cannot represent,
// so that its amounts stay current, and returns their columns. If there are none it writes nothing.
func (p *postgres) putStorableColumns(ctx context.Context, tx pgx.Tx, t *table, row reflect.Value) (omitted []string, err error) {
	probe := fmt.Sprintf(`SELECT jsonb_populate_record(NULL::%s.%s, $1::jsonb)`, p.schema, t.name)
	reduced := reflect.New(row.Type()).Elem()
	reduced.Set(row)
	for i, c := range t.columns {
		value := reduced.Field(i)
		// Amounts and flags are never omitted: a zero would pass for the real value.
		if i == 0 || value.IsZero() || c.kind == "bigint" || c.kind == "boolean" {
			continue
		}
		switch err := execInSavepoint(ctx, tx, probe, map[string]any{c.name: value.Interface()}); {
		case isDataError(err):
			value.SetZero()
			omitted = append(omitted, c.name)
		case err != nil:
			return nil, err
		}
	}
	if len(omitted) == 0 {
		return nil, nil
	}
	return omitted, execInSavepoint(ctx, tx, p.upsertSQL(t), []any{reduced.Interface()})
}

// execInSavepoint runs a statement in a savepoint, so the transaction survives its failure.
func execInSavepoint(ctx context.Context, tx pgx.Tx, sql string, rows any) error {
	text, err := json.Marshal(rows)
	if err != nil {
		return err
	}
	return pgx.BeginFunc(ctx, tx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, sql, stripNUL(text))
		return err
	})
}

// dataErrors are the SQLSTATE prefixes that a row's content can cause: a row repeated in a batch,
// an invalid value, a constraint, a size limit, and RAISE EXCEPTION in a trigger.
var dataErrors = []string{"21", "22", "23", "54", "P0001"}

// isDataError reports whether err is caused by the content of a row, so that a retry cannot succeed.
func isDataError(err error) bool {
	var rejected *pgconn.PgError
	if errors.As(err, &rejected) {
		return slices.ContainsFunc(dataErrors, func(prefix string) bool { return strings.HasPrefix(rejected.Code, prefix) })
	}
	return errors.As(err, new(*json.MarshalerError))
}

// stripNUL removes escaped NUL characters, which PostgreSQL cannot store.
func stripNUL(text []byte) []byte {
	const zero = `\u0000`
	if !bytes.Contains(text, []byte(zero)) {
		return text
	}
	out := make([]byte, 0, len(text))
	for len(text) > 0 {
		n := 1
		if text[0] == '\\' {
			n = 2 // skip the escaped character
		}
		if bytes.HasPrefix(text, []byte(zero)) {
			text = text[len(zero):]
			continue
		}
		out, text = append(out, text[:n]...), text[n:]
	}
	return out
}
