// Package web has the pages for people: the console, the till and the page of a customer. They are built
// from the TypeScript beside this file, and the built files in dist are part of the repository, so that Go
// alone builds the program.
//
//	npm run dev     shows them beside a server on 127.0.0.1:8080, as they change
//	npm run build   types, checks and builds them; make check says when dist is old
//
// The pages use the API as anybody does (docs/openapi.yaml, from which its types are made), and
// nothing of another host.
//
// # Files
//
// web.go gives the built files to the server. The sources, below src:
//
//	main.tsx          the address of each page of the console
//	shell.tsx         the menu, and who sees which page
//	session.tsx       who has signed in, and what her role may do
//	presses.ts        which click or key would do something twice
//	pages             the console. Its folders are below
//	till              the till: sale.ts decides what a scan means, step.ts where a sale stands, acts.ts what is redeemed and taken back,
//	                  trouble.ts what is shown without an answer, scanner.ts what comes from a scanner
//	portal            the page of a customer: entry.ts how she enters, wallet.tsx what she has
//	api               what is asked of the server; client.ts sends it
//	text              all words, in English and German; text/said has German for sentences of the server;
//	                  translation.ts takes those of a language that a shop has added
//	code-state.ts     whether a code works now; gives.ts what it gives
//	formats.ts        amounts and dates; zone.ts, days.ts by whose clocks
//	csv.ts            files for spreadsheets; sheet.ts those in the reader's language
//
// The folders of the console, in src/pages, whose other files are a page each:
//
//	live              the start page and a sale as it goes; budget.ts says what a campaign runs out of first
//	offers            campaigns: the wizard (form.ts, problems.ts say what is missing), reports, costs, the calendar
//	promotions        discounts without a code; how several codes combine
//	rules             validation rules; conditions.ts has what can be asked
//	products          products and collections
//	segments          groups of customers; filter.ts has what can be asked of them
//	service           for support and finance: customers, orders, redemptions, gift cards, goodwill, costs, the search
//	jobs              imports, exports, changes of many codes
//	requests          what waits for a second person: shown.tsx names a request, facts.tsx says what it does
//	branches          branches, tills and the sums of a day
//	people            access keys, projects, the audit log, mails
//	running           settings, servers, events, webhooks, queues, who guesses codes
package web
