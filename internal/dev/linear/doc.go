// Package linear checks recorded test histories for linearizability (P1).
//
// Tests call Begin and End around each request, leaving those with unknown outcomes open. Check
// uses Porcupine to find, per code, an order consistent with the responses and real time.
//
//	L1  A redemption succeeds only if the code exists, is enabled and has uses left (P2).
//	L2  Declines (not found, disabled, exhausted) reflect the current state (P7, P8).
//	L3  A repeated idempotency key replays its redemption (P3) or reports its rollback.
//	L4  A redemption is rolled back at most once.
//	L5  A read observes every earlier success.
//	L6  Only an open operation may take effect arbitrarily late, or never. One interrupted
//	    by a power loss takes effect before the restart, or never.
//	L7  An order redeems its codes atomically. Reservations count against other sessions
//	    and are reported separately from exhaustion.
//	L8  Changes, returns, rollbacks and cancellations of one order charge and refund its
//	    gift card as if they ran one at a time.
//
// The search is exponential in concurrency, so each code is limited to OpsMax operations,
// UnknownsMax of them open. A timeout is an error.
package linear
