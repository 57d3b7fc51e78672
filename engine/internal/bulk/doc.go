// Package bulk is for what concerns many things at once: imports, exports, generated codes, changes of all that
// match, and taking such a job back.
//
//   - B1 A file is read whole before its job begins, and refused whole where it cannot be meant so.
//   - B2 A job goes on where it was after a crash, a stop, or on the next leader, and does nothing twice.
//   - B3 A job is admitted by the room that it will take; redemptions keep theirs: room.go.
//   - B4 Each row that failed is in a list that can be sent again.
//
// It stands on offers and handout; package jobs reads the files and runs the jobs.
//
// # Files
//
// Codes, cards and campaigns from a file:
//
//	import.go            takes a file of codes, and says what would come of it
//	import_campaigns.go  campaigns that the rows name: which are there, which are made, which do not fit
//	import_rule.go       validation rules that come with codes, and what refuses a row; import_collections.go the collections and segments that rows name
//	import_earning.go    earning rules that come with a loyalty program
//	import_lean.go       what a code has from its campaign and not for itself
//	import_answers.go    what a project remembers of the answers about its lists; whether open questions stop an import
//	import_differs.go    in what a row differs from the code that is there; import_products.go products that corrections call by name
//	import_key.go        when two files are the same import
//	import_room.go       how much memory a file will take
//	room.go              whether the memory has room for many codes, and what waits if not
//	rejects.go           the list of rows that failed
//	pins.go              the PINs that a job has drawn, for who prints the cards
//
// Other files, one request a row:
//
//	rows.go              customers, products, orders and others: what a row changes, and in which order
//	rows_file.go         takes such a file, and says how it is read
//	rows_csv.go          how the cells of a row become a request; the currency of prices
//	rows_try.go          what would come of such a file
//	history.go           takes the orders and redemptions that another system has exported
//	dry_run.go           format checks for dry runs
//	history_mapping.go   the mapping and questions of an order file
//	history_row.go       writes one such order and its codes down as past
//	matching.go          changes or deletes all codes that match a filter
//	reconcile.go         brings back, by a list of the shop, what a restored state lacks
//
// Exports:
//
//	export.go            who may have an export, how long its file and link last
//	export_objects.go    which objects can be exported, with which columns
//	export_rows.go       how cells are written, as CSV or JSON; text that a spreadsheet (Excel) would run: wire/csv_sheet.go
//	export_codes.go      the file of codes that an import reads
//	campaign_copy.go     what such a file says of the campaign
//	export_money.go      the currency in a file
//	export_run.go        which export is written next, and when old ones are removed
//	export_file.go       the pieces of a file on the disk
//	export_copies.go     the file on other nodes
//	export_free.go       a file of the free codes of a campaign, which may keep them
//	import_release.go    whether a file of codes needs a second person
//
// Jobs. Package jobs runs them:
//
//	jobs.go              the engine as package jobs sees it
//	job_chunks.go        sends many codes to the log, and again after a change of the campaign
//	jobs_list.go         what is shown of a job, and how far it is
//	jobs_starters.go     in whose name a job works
//	cancel.go            ends a job
//	undo.go              takes back what a job did
//	undo_withdraw.go     when the codes of a deletion stop to work
//	spool.go             which nodes keep the file of a job, and how many must have it
//	spool_spread.go      gives the files to nodes that came later
//	bulk.go              the type Bulk; work.go what the leader does
package bulk
