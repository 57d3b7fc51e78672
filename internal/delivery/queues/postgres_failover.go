package queues

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// beginSQL makes PostgreSQL release the locks of a lost leader within half a minute instead of hours.
// Keepalives cover a machine that is lost while it sends a statement, when the session is not idle.
// The lock timeout exceeds the idle timeout, so that the next leader's first attempt can succeed.
//
// The settings are local because PgBouncer rejects them as startup parameters, and shares sessions.
const beginSQL = `BEGIN;
	SET LOCAL idle_in_transaction_session_timeout = '10s';
	SET LOCAL lock_timeout = '15s';
	SET LOCAL tcp_keepalives_idle = 10;
	SET LOCAL tcp_keepalives_interval = 5;
	SET LOCAL tcp_keepalives_count = 3`

// inTransaction commits if f returns nil, and rolls back otherwise.
func (p *postgres) inTransaction(ctx context.Context, f func(pgx.Tx) error) error {
	return pgx.BeginTxFunc(ctx, p.conn, pgx.TxOptions{BeginQuery: beginSQL}, f)
}

// allHostsTimeout is divided among the hosts, so that silent ones cannot use up the 20 seconds in
// which the engine opens a sink.
const allHostsTimeout = 15 * time.Second

// useFirstWritableHost makes a connection try the address's hosts in order.
func useFirstWritableHost(config *pgx.ConnConfig) {
	// pgx replaces an empty host with a local socket, which the address did not name.
	config.Fallbacks = slices.DeleteFunc(config.Fallbacks, func(f *pgconn.FallbackConfig) bool {
		network, _ := pgconn.NetworkAddress(f.Host, f.Port)

		return network != "tcp"
	})

	hosts := 1 + len(config.Fallbacks)
	config.ConnectTimeout = min(connectTimeout, allHostsTimeout/time.Duration(hosts))
	config.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
}
