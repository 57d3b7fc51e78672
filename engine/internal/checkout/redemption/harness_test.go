package redemption_test

import (
	"encoding/json"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

// world is a base: offers are a part of it.
type world struct{ *bootstraptest.World }

func newWorld(t testing.TB, shards int) *world {
	t.Helper()
	return &world{bootstraptest.New(t, shards)}
}

// reopen closes the directory and opens it again.
func (w *world) reopen() {
	w.Helper()
	w.Close()
	w.Open()
}

// eachShards runs a test on one shard and on four: what one command does on one
// shard may take several on more.
func eachShards(t *testing.T, f func(t *testing.T, w *world)) {
	t.Helper()
	bootstraptest.EachShards(t, func(t *testing.T, shards int) { f(t, newWorld(t, shards)) })
}

func (w *world) update(code, body string) (*wire.Voucher, error) {
	w.Helper()
	return w.Vouchers.UpdateVoucher(w.Context(), w.Call, code, bootstraptest.Decode[wire.VoucherUpdate](w, body))
}

func jsonOf(t testing.TB, v any) string {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
