// Command scrip is the server and everything that people do with it.
//
// One binary, one verb a file. serve, init and restore work on a data directory;
// the others talk to a running server: over the public API with package client,
// or, for status and backup, over the ops address.
//
// It promises:
//
//   - K1 Exit codes tell programs what happened: 0 success, 1 failure, 2 invalid
//     usage, 3 declined by the rules (the error key is on stderr), 4 not found,
//     5 not authorized, 6 unknown outcome (retry with the key that is printed),
//     7 unavailable. exit.go has the one table.
//   - K2 A setting comes from its flag, else its SCRIP_ variable, else the
//     configuration file, else its default; `config show --effective` says which.
//     A key of the file that does not exist is an error.
//   - K3 Results go to stdout and everything else to stderr. With -o json, stdout
//     has JSON and nothing else, and an error on stderr is JSON too.
//   - K4 Every change carries an idempotency key. An unknown outcome prints it.
//   - K5 No secret has to stand on a command line: --app-token takes @FILE, and
//     SCRIP_APP_TOKEN, the configuration file and DATA/credentials.json (0600)
//     work as well. A token given in clear is accepted with a warning. Local
//     credentials are sent to the server that they are for, and to no other.
//
// It refuses to hold business rules: what a verb prints, the server decided.
//
// # Files
//
// The program:
//
//	main.go                all commands and their names; help.go --help
//	app.go                 what every command gets: where to write
//	exit.go                exit codes
//	usage_errors.go               says in plain words what is wrong with a command line
//	settings_env.go  variables that look like settings and are none
//	version.go             which version it says
//	completion.go          completion of the shell
//
// The server:
//
//	serve.go               starts it, and stops it in order
//	serve_startup.go         answers while it starts; serve_tls.go TLS
//	announce.go            what it prints, and the link for the first owner
//	datadir.go             in which directories no new data may be made
//	credentials.go         the file with the first key
//	init.go                makes a data directory
//	runtime.go             threads and garbage collection
//	logging.go             the form of the log
//	hangup.go              SIGHUP: the terminal was closed, or settings are to be read again
//	reload.go              which settings a running server takes
//	restart.go               ends or starts anew when the engine asks for it; again_….go how a system does that
//	owner_….go             whose files are that root has written; group_….go keeps Ctrl-C from a process
//	ops_token.go           the token of the operators' server
//
// Settings:
//
//	settings.go            those of the server
//	settings_backup.go     backups; settings_mail.go mails
//	settings_cluster.go    other nodes; settings_proxies.go proxies
//	settings_sign_in.go    the identity provider, and which role its groups have
//	configfile.go          the settings file
//	config_show.go         where a setting comes from
//
// The demo:
//
//	demo.go                an example campaign in an empty project
//	demo_make.go           the first three weeks of a shop
//	demo_shop.go           what it offers; demo_days.go who buys what on which day
//	demo_products.go        its products, and the campaigns for some of them
//	cluster_demo.go        make cluster
//
// Commands that ask a server:
//
//	connect.go             which server, with which key; ops.go the operators' address
//	redeem.go              redeem
//	explain.go             explain: why a code is refused
//	offers.go              what a customer may use
//	order.go               an order
//	voucher.go             shows a code; voucher_set.go changes it, and campaigns take the same flags
//	campaign.go            shows a campaign; campaign_set.go changes it
//	generate.go            makes codes
//	publish.go             gives each customer a code
//	import.go              codes from a file; import_dry_run.go --dry-run, import_undo.go takes one back
//	import_fixes.go        goes through its single rows, and takes corrections
//	serve_tracing.go       OpenTelemetry setup
//	cluster_finalize.go    cluster finalize
//	import_review.go       the interactive review before an import
//	import_mapping.go      mapping flags, files and the table
//	import_losses.go       asks whether codes come without a condition
//	import_rows.go         other files, for customers.go and products.go
//	history.go             files of orders and redemptions from before the shop moved here
//	rejects.go             the list of rows that failed
//	export.go              exports
//	jobs.go                jobs
//	events.go              events; events_trigger.go sends a test event
//	webhook_listen.go      brings events to a program on this machine
//	refusals.go            refused requests
//	guessers.go            who guesses codes
//	approvals.go            what waits for a second person
//	liability.go           what is owed on gift cards
//	keys.go                access keys; keys_offline.go for who has none that works; keys_shop.go one to paste into a shop
//	staff.go               links for the team
//	projects.go            projects
//
// Commands for operators:
//
//	status.go              how a server is
//	capacity.go            which machine a shop needs
//	language.go            the file by which a shop adds a language
//	audit.go               exports and checks the audit log
//	cluster.go             changes of the cluster; cluster_certs.go certificates for nodes
//	backup.go              makes a backup; backup_verify.go reads one
//	restore.go             makes a data directory of a backup
//	reconcile.go           brings back what a restored state lacks, by a list of the shop
//	reconcile_columns.go   which columns that list needs
//	reconcile_list.go      what its rows mean, and which are left out
//	reconcile_order.go     in which order they happened
//
// Load tests (scrip bench; package bench measures):
//
//	bench.go               its flags, and what it writes
//	bench_target.go        which server is measured
//	bench_live.go          what is shown meanwhile
//	bench_memory.go        the memory of the server
//	bench_leftover.go      what a measurement leaves on a server, and who agrees to that
//	bench_bare.go          a bare HTTP server to compare with
//	bench_….go             processes, by system
//
// How things are written and read:
//
//	money.go               amounts on the command line, and as people read them
//	time_flag.go                dates on the command line
//	progress.go            bars
package main
