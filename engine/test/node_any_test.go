package test

import (
	"context"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: what one node has made, another would deny a moment later (P8).
func TestWritesAreVisibleOnEveryNode(t *testing.T) {
	c := newCluster(t, 3)
	for i, w := range c.nodes {
		next := c.nodes[(i+1)%len(c.nodes)]
		key, err := w.access.CreateKey(c.ctx, w.c, &wire.APIKeyCreate{Name: "till", Role: RoleUser})
		w.ok(err)
		await.Until(t, "the next node accepts the key", func() bool {
			caller, ok := next.access.Authenticate([]byte(key.AppID), []byte(key.Secret))
			if !ok && next.access.MayDeny() == nil || ok && caller.Role != RoleUser {
				t.Fatalf("node %s rejects a key created on node %s", next.core.Host.NodeID(), w.core.Host.NodeID())
			}
			return ok // a node that is slow to catch up responds with 503
		})
		name := "campaign of " + w.core.Host.NodeID()
		w.shop().TenPercent(name, "", "")
		next.shop().Add(name, "CODE"+w.core.Host.NodeID(), `{}`)
		if v := w.shop().Validate("CODE"+w.core.Host.NodeID(), ""); !v.Valid {
			t.Errorf("%+v", v)
		}
	}
}

// Without it: a shop that can do with older answers would get none while a majority is down.
func TestStaleReadIsLocal(t *testing.T) {
	c := newCluster(t, 3)
	c.leader().shop().Create("OLD", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`)
	w := c.nodes[2]
	w.shop().Voucher("OLD")
	c.net.Isolate("c", "a", "b")
	ctx, cancel := context.WithTimeout(c.ctx, 50*time.Millisecond)
	defer cancel()
	_, err := w.vouchers.Voucher(ctx, w.c, "OLD")
	w.wants(err, wire.KeyUnavailable)
	call := w.c
	call.Stale = true
	if v, err := w.vouchers.Voucher(ctx, call, "OLD"); err != nil || v.Code != "OLD" {
		t.Errorf("%+v, %v", v, err)
	}
	if age, known := w.core.DataAge(); !known || age <= 0 {
		t.Errorf("age %v, known: %v", age, known)
	}
	c.net.Heal()
}

func TestUnknownKeyIsNotRejectedAfterFailedCatchUp(t *testing.T) {
	c := newCluster(t, 3)
	w := c.nodes[2]
	await.Until(t, "the catalog is confirmed", func() bool { return w.core.Freshness.Confirm(c.ctx) == nil })
	c.net.Isolate("c", "a", "b")
	defer c.net.Heal()
	if _, ok := w.access.Authenticate([]byte("new"), []byte("secret")); ok {
		t.Fatal("an unknown key was accepted")
	}
	w.wants(w.access.MayDeny(), wire.KeyUnavailable)
}
