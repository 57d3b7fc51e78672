package test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a client that asks for an action makes a live code named like it, perhaps a
// gift card, which any stranger can redeem.
func TestNoActionBecomesACode(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		camp := w.shop().TenPercent("Actions", "", "").ID
		body := `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`
		var file []string
		for _, word := range coupon.ReservedWords() {
			for _, code := range []string{word, strings.ToUpper(word), "  " + word + "\t"} {
				_, err := w.vouchers.CreateVoucher(ctx, w.c, code, bootstraptest.Decode[wire.VoucherCreate](t, body))
				w.wants(err, wire.KeyInvalidCode)
				_, err = w.vouchers.CreateVoucher(ctx, w.c, "", bootstraptest.Decode[wire.VoucherCreate](t, `{"code":"`+strings.TrimSpace(code)+`",`+body[1:]))
				w.wants(err, wire.KeyInvalidCode)
				_, err = w.issued(w.c, camp, code, `{}`)
				w.wants(err, wire.KeyInvalidCode)
			}
			file = append(file, word, strings.ToUpper(word))
		}
		_, err := w.importFile(w.c, camp, "Code\n"+strings.Join(file, "\n")+"\nGOOD\n")
		w.ok(err)
		list := `[{"code":"publish"},{"code":"Enable"},{"code":"GOOD-2"}]`
		_, err = w.bulk.Import(ctx, w.c, camp, FormatJSON, strings.NewReader(list))
		w.ok(err)
		// Each of these patterns draws the word once in two tries.
		_, err = w.issued(w.c, camp, "", `{"code_config":{"pattern":"publis#","charset":"hx"}}`)
		w.ok(err)
		w.awaitJobs()
		if n := w.domain.CountCodes(w.core.Catalog.View().Campaign(1)); n != 3 {
			t.Errorf("%d codes, want GOOD, GOOD-2 and publisx", n)
		}
		if found := w.Status().ReservedCodes; len(found) != 0 {
			t.Errorf("codes named like an action: %q", found)
		}
	})
}

// Without this a code that an earlier release issued under such a word cannot be redeemed or deleted any more, or nobody is
// told that it is there.
func TestCodesThatAreNamedLikeAnAction(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().TenPercent("Older", "", `,"redemption":{"quantity":null}`)
		for i, word := range []string{"publish", "Enable"} {
			p := domain.ProjectOf(&w.c, w.core.Catalog.View())
			ref := w.domain.Resolve(p, word, nil)
			_, err := w.bulk.Jobs.IssueChunk(ctx, ref.Group.Index, &shard.Import{Project: p.Ordinal, Campaign: w.core.Catalog.View().Campaign(1).Ordinal,
				Rules: ref.Query.Rules, Job: uint64(99 + i), Chunk: 1, Codes: []tables.NewCode{{Hash: ref.Query.Hash, Issued: []byte(word)}}})
			w.ok(err)
			w.shop().Redeem(word, `,"order":{"amount":1000}`)
		}
		if found := w.Status().ReservedCodes; !slices.Equal(found, []string{"Enable", "publish"}) {
			t.Errorf("Status has %q", found)
		}
		w.ok(w.vouchers.DeleteVoucher(ctx, w.c, "publish"))
		if found := w.Status().ReservedCodes; !slices.Equal(found, []string{"Enable"}) {
			t.Errorf("after the deletion Status has %q", found)
		}
	})
}
