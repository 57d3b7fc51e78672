package httpapi

// dataPolicy states which codes and personal data a route returns, and what protects them. Every
// route declares one.
type dataPolicy uint8

const (
	// dataNone marks responses without codes or customer data. They are masked nevertheless.
	dataNone dataPolicy = iota + 1
	// dataMasked marks JSON whose codes and customers are masked according to the caller's rights.
	dataMasked
	// dataAssigned is dataMasked with full codes, which the caller passes on to their recipient.
	dataAssigned
	// dataFile marks a download or stream. The server cannot mask it, so either its permission covers
	// the whole content, or the engine omits what the caller may not read.
	dataFile
	// dataOwn marks data that belongs to the holder of a session, token or link.
	dataOwn
)

// approvalPolicy states how a project's approval settings affect a route. Every route that needs
// the right to change something declares one. The engine decides each case.
type approvalPolicy uint8

const (
	// approvalNever marks changes that always take effect at once.
	approvalNever approvalPolicy = iota + 1
	// approvalQueued marks requests that can be stored, and replayed once approved.
	approvalQueued
	// approvalBlocks marks changes that can be rejected for lack of approval, but not stored.
	approvalBlocks
)

// dryPolicy states how a route treats a request for a dry run. A write that declares none rejects
// the request, so an omission never executes it. GET routes that only read need no declaration.
type dryPolicy uint8

const (
	// dryHandled marks writes whose handler changes nothing if exchange.dry is set.
	dryHandled dryPolicy = iota + 1
	// dryHarmless marks routes that never change anything.
	dryHarmless
)

// priority states how a route competes for the CPU. Every route declares one. See scheduler.
type priority uint8

const (
	// priorityCheckout marks the writes of a sale or refund. They never queue, and cores are kept
	// free while they are in flight.
	priorityCheckout priority = iota + 1
	// priorityNormal marks other writes, reads of one object, and transfers, which have their own
	// limits. They never queue.
	priorityNormal
	// priorityBrowse marks cart pricing and other searches on behalf of a shopper. They queue.
	priorityBrowse
	// priorityReport marks lists and reports. They have a separate queue.
	priorityReport
	// priorityBySession is priorityCheckout for a reservation, and otherwise priorityBrowse. The
	// handler must call exchange.schedule once it has decoded the request.
	priorityBySession
)

// barrierPolicy states how a route reflects all acknowledged writes on a node that lags
// (docs/adr/0065). A route that declares none waits for the read barrier.
type barrierPolicy uint8

const (
	// barrierFirst runs the handler within exchange.afterBarrier.
	barrierFirst barrierPolicy = iota
	// barrierInHandler marks handlers that call exchange.afterBarrier themselves: after the body has
	// shown whether the request may be stale, after leaving the event loop, or for each part of a batch.
	barrierInHandler
	// barrierInService marks routes whose service waits when it must. A checkout waits unless the shard
	// verifies what it read, and a signed link catches up before it is rejected.
	barrierInService
	// barrierNoQuorum marks views of this node that operators need without a quorum.
	barrierNoQuorum
	// barrierNoState marks routes that depend on no acknowledged write, apart from credentials. Those
	// are checked again by each request that uses them.
	barrierNoState
)

// anyFilter is the unmaskedFilter of a list whose permission covers all its fields.
const anyFilter = "*"

// importParams are the repeatable parameters of imports.
var importParams = []string{"fix", "map"}
