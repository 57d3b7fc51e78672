// Package httpapi serves the engine over HTTP: paths, fields, statuses and error
// keys of Voucherify's v1, and what Scrip adds to it. It decides nothing about
// the business; it authenticates, bounds, decodes, calls and answers.
//
// It promises:
//
//   - H1 No byte of a connection outlives its handler. fasthttp reuses the
//     memory of a request; the body is copied once, as it is read, and
//     everything decoded may alias the copy (wire's ownership rule).
//     The fast path reuses the copy of a redemption once it has responded.
//   - H2 Every answer has an X-Request-Id and is not to be cached. Every failure
//     has the body of wire.Error, whose outcome says whether something may have
//     happened (P5), and a link to its help page. One function writes them all.
//   - H3 Credentials are checked before a body is read: of an unauthenticated request the
//     server reads what came with the header, at most 16 KiB.
//   - H4 routes.go is the one list of routes: the router, the access rules, the bounds and
//     the metric labels come from it, and a test compares it with docs/openapi.yaml in both
//     directions.
//   - H5 A panic ends one request, with a 500 whose outcome is unknown, and
//     never the process; also in the goroutines that write streams.
//   - H6 A transfer that ended early is never taken for a complete one. A truncated upload
//     is an error, although fasthttp reports its end like any other. A download that fails
//     closes its connection before the proper end of the answer.
//   - H7 Metric labels come from the table of routes. Logs name a code by its
//     last four characters, and never a token, a body or a customer.
//   - H8 Everything is bounded (P10): limits.go has the numbers with reasons.
//
// Unauthenticated callers get one 401, the same for an unknown id, a wrong token
// and a missing header. The operators' server asks for a token if it has one (ops_token.go), and belongs on an
// address that only operators reach.
//
// The package does not know the raft groups or the data directory. It uses the
// engine through the interface Engine.
//
// # Files
//
// What every request passes:
//
//	routes.go            the paths, and who may ask: add one here; router.go matches them
//	exchange.go          the steps of every request, in their order
//	auth.go              checks key or token, and which role a route needs
//	permissions.go            what limited keys and roles may do: how long a till takes back its own sale
//	voucherify_shapes.go      what is empty, and left out of some answers with the defaults of Voucherify
//	redact.go            who does not see codes, e-mail addresses and names in answers
//	redact_checkout.go       what a checkout's key is told of a customer whom it names
//	body.go              content types, and reading the body
//	params.go            path and query; filters.go filters of lists in it
//	querybody.go         a validation that comes in the query; query_object.go the form a[b]=1
//	requestid.go         X-Request-Id
//	tracing.go           the request span
//	consistency.go       answers that may be old
//	response.go            successes
//	errors.go            failures, Retry-After, and links to help
//	handlers.go          the shapes that most handlers have
//	engine.go            what is asked of the engine; engine_loyalty.go for points
//
// Handlers, one file for each kind of object:
//
//	redemptions.go       redeem, validate, explain, roll back; batch.go many at once
//	qualifications.go    what a customer may use
//	vouchers.go          codes; matching.go changes all that match
//	campaigns.go         campaigns; campaign_reports.go reports, and the try before one starts
//	promotions.go        discounts without a code; promotion_stacks.go several of them
//	validation_rules.go  validation rules
//	catalog.go           products, collections, segments, categories, metadata schemas
//	customers.go         customers; consents.go what they agree to
//	orders.go            orders, and events that a shop sends
//	import_answers.go    what a project remembers of the answers about its lists
//	automation.go               gift cards that are sold, automations, and their pages
//	pins.go              the wait of a card after wrong PINs, and the PINs that a job has drawn
//	liability.go         for accountants: the cards that had money at a date, what discounts and changed orders have cost
//	branches.go          branches, tills, and their sums of a day
//	publications.go      codes that are given to customers; a customer's wallet
//	loyalties.go         loyalty programs and their members
//	earning_rules.go     for what there are points; rewards.go what there is for them
//	loyalty_tiers.go     the tiers of programs
//	referrals.go         who has brought whom
//	upload.go            files of codes; rows.go files of other objects
//	history.go           files of orders and redemptions from before the shop moved here
//	jobs.go              jobs
//	exports.go           exports; download.go how many downloads work at a time
//	events.go            events, and their stream
//	webhooks.go          webhooks; sinks.go queues and tables
//	sources.go           queues that commands come from; commands.go which request a command is
//	keys.go              access keys
//	project.go           settings of a project; management.go several projects, as clients of Voucherify ask
//	refusals.go          refused requests
//	assets.go            pictures of codes
//	audit.go             the audit log; also of the operators' server
//	nodes.go             the nodes, for the console; mails.go its mails, saved_filters.go its filters
//	approvals.go          what waits for a second person, and how it is carried out
//	unsupported.go       paths of Voucherify that are not served
//
// Pages and browsers:
//
//	console.go           serves the pages of package web
//	console_languages.go  the words of added languages in them
//	staff.go             who is signed in to the console, and its cookie
//	oidc.go          sign-in through an identity provider (OpenID Connect)
//	portal.go            the page of a customer, and its cookie
//	public.go            requests with a public key; how long a refusal takes there
//	public_handlers.go       what else a shop's page may do with one
//	cors.go       which sites may ask (CORS); the client's network, behind proxies
//
// What limits the load:
//
//	limits.go            every bound, with its reason: how large a body or a file may be, time-outs
//	admission.go         how many requests are served at once; when the server is too busy (429)
//	shares.go            how much of that one project may take; X-RateLimit headers
//	stall.go        requests that have waited too long; standstill_….go asks the system
//	timeouts.go          deadlines of reading and writing
//	stream.go            how many streams are open
//
// Connections:
//
//	server.go            the type Server: start and shutdown
//	listener.go          accepts connections; conns.go how many
//	tls.go               HTTPS
//	drain.go             what becomes of requests when the server stops
//	linger.go            answers that come before the body was read
//	fastpath.go          which requests are read without a waiting goroutine
//	fastpath_write.go    their answers; fallback.go leaves other requests to fasthttp
//	requestbuffer.go     the memory for that; pools.go for requests and answers
//	eventloop.go         many connections with one system call (io_uring)
//	eventloop_….go       reads and writes there
//	epoll_….go           which sockets have something to read; socket_….go reads and writes them
//	readyz.go            GET /readyz for load balancers
//	metrics.go           metrics of routes
//
// The operators' server:
//
//	ops.go               its paths: status, metrics, backup, clock
//	ops_cluster.go       changes of the cluster
//	ops_keys.go          keys and links for who cannot get in
//	ops_token.go         who may ask; ops_tls.go by certificate
package httpapi
