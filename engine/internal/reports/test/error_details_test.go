package test

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestCommonErrorsNameTheFieldToChange(t *testing.T) {
	t.Parallel()
	const discount = `{"discount":{"type":"PERCENT","percent_off":10}`
	w := newWorld(t, 1)
	w.Create("PERSONAL", discount+`,"redemption":{"quantity":9,"per_customer":1}}`)
	w.Create("RESERVED", discount+`,"redemption":{"quantity":1}}`)
	w.Validate("RESERVED", anOrder+inOpenCart)
	_, err := w.Vouchers.CreateVoucher(t.Context(), w.Call, "PERSONAL", bootstraptest.Decode[wire.VoucherCreate](t, discount+`}`))
	duplicate, ok := errors.AsType[*wire.Error](err)
	if !ok || duplicate.Key != wire.KeyDuplicateFound {
		t.Fatalf("creating a duplicate: %v", err)
	}
	for field, e := range map[string]*wire.Error{
		"code":        duplicate,
		"source_id":   w.Declined("PERSONAL", anOrder, wire.KeyMissingCustomer),
		"session.key": w.Declined("RESERVED", anOrder, wire.KeyLockedBySession),
	} {
		if !strings.Contains(e.Details, field) {
			t.Errorf("%s: details %q do not name %s", e.Key, e.Details, field)
		}
	}
}
