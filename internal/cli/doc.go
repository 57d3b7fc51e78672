// Package cli implements the commands of scrip; commands.go lists them.
//
// serve, init and restore operate on a data directory. Most other commands call a running server,
// through package client or, like status and backup, the ops port. Business rules live on the
// server.
//
// Invariants:
//
//   - K1 Exit codes are defined in exit.go: 0 success, 1 failure, 2 invalid usage, 3 declined (the
//     error key is on stderr), 4 not found, 5 not authorized, 6 unknown outcome (retry with the
//     printed key), 7 unavailable.
//   - K2 Precedence is flag, SCRIP_ variable, configuration file, default; `config show
//     --effective` shows the source. Unknown keys in the file are errors.
//   - K3 Results go to stdout and everything else to stderr. With -o json, stdout contains only
//     JSON, and errors on stderr are JSON too.
//   - K4 Every write has an idempotency key, which is printed if the outcome is unknown.
//   - K5 Secrets never need to be on the command line: use --app-token @FILE, SCRIP_APP_TOKEN, the
//     configuration file or DATA/credentials.json (0600). A literal token causes a warning. Local
//     credentials are sent only to their own server.
package cli
