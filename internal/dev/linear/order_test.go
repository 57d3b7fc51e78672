package linear

import "testing"

// Each bug that the model of orders is there for is shown to it.
func TestDoctoredOrdersAreRejected(t *testing.T) {
	use := func(key, codes string) OrderInput { return OrderInput{Kind: RedeemAll, Key: key, Codes: codes} }
	give := func(order string) OrderOutput { return OrderOutput{Order: order} }
	hold := func(session, codes string) OrderInput {
		return OrderInput{Kind: Reserve, Session: session, Codes: codes}
	}
	count := func(code string) OrderInput { return OrderInput{Kind: Count, Codes: code} }
	say := func(r Outcome) OrderOutput { return OrderOutput{Refusal: r} }
	f := func(name string, sound bool, pairs ...any) {
		t.Helper()
		h := new(History)
		for i := 0; i < len(pairs); i += 2 {
			h.BeginOrder(0, pairs[i].(OrderInput)).EndOrder(pairs[i+1].(OrderOutput))
		}
		if err := h.Check(enough); (err == nil) != sound {
			t.Errorf("%s: %v", name, err)
		}
	}
	ok := OrderOutput{}
	f("two orders and a refusal", true, use("1", "ab"), give("x"), use("2", "ac"), give("y"), use("3", "ab"), say(Exhausted), count("b"), OrderOutput{Used: 1})
	f("one code of a refused order was used", false, use("1", "a"), give("x"), use("2", "a"), give("y"), use("3", "ab"), say(Exhausted), count("b"), OrderOutput{Used: 1})
	f("sold past the limit", false, use("1", "a"), give("x"), use("2", "a"), give("y"), use("3", "ab"), give("z"))
	f("a retry", true, use("1", "ab"), give("x"), use("1", "ab"), OrderOutput{Order: "x", Replayed: true}, count("a"), OrderOutput{Used: 1})
	f("a retry that uses again", false, use("1", "ab"), give("x"), use("1", "ab"), give("y"))
	f("held, not gone", true, hold("s", "a"), ok, hold("t", "a"), ok, use("1", "ab"), say(Locked), count("a"), OrderOutput{Held: 2})
	f("held, and told to be gone", false, hold("s", "a"), ok, hold("t", "a"), ok, use("1", "ab"), say(Exhausted))
	f("held, and sold to somebody else", false, hold("s", "a"), ok, hold("t", "a"), ok, use("1", "a"), give("x"))
	f("its own session", true, hold("s", "a"), ok, hold("t", "a"), ok, OrderInput{Kind: RedeemAll, Key: "1", Codes: "a", Session: "s"}, give("x"), count("a"), OrderOutput{Used: 1, Held: 1})
	f("let go", true, hold("s", "a"), ok, OrderInput{Kind: Release, Session: "s", Codes: "a"}, ok, count("a"), ok)
	back := OrderInput{Kind: RollbackAll, Order: "x"}
	f("given back", true, use("1", "ab"), give("x"), back, ok, back, say(RolledBack), count("b"), ok)
	f("given back, and asked for again", true, use("1", "ab"), give("x"), back, ok, use("1", "ab"), say(RolledBack))
	f("given back, and told to be a success", false, use("1", "ab"), give("x"), back, ok, use("1", "ab"), OrderOutput{Order: "x", Replayed: true})
	f("given back twice", false, use("1", "ab"), give("x"), back, ok, back, ok)
}
