package test

import (
	"context"
	"errors"
	"io/fs"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it the command that the manual shows fails in a shop where no customer was ever
// deleted: the list that it names was not in the backup.
func TestRestoreWithEmptyErasureList(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("A", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	backup := func(dir string) {
		t.Helper()
		_, err := w.node.Backup(ctx, dir)
		w.ok(err)
	}
	backup("backup")
	if _, err := w.fs.Stat("backup/" + erasuresFile); err != nil {
		t.Errorf("every backup has the list: %v", err)
	}
	backup("older") // as backups were before they had it
	w.ok(w.fs.Remove("older/" + erasuresFile))
	for i, from := range []string{"backup", "older", "data"} {
		_, err := restoreOneOff(w.fs, "backup", "restored-"+string(rune('0'+i)), from)
		w.ok(err)
	}
	// A list that was there and is not is still a mistake.
	_, err := w.customers.PutCustomer(ctx, w.c, &wire.Customer{SourceID: "ann"})
	w.ok(err)
	w.ok(w.customers.DeleteCustomer(ctx, w.c, "ann"))
	backup("newer")
	w.ok(w.fs.Remove("newer/" + erasuresFile))
	w.ok(w.fs.MkdirAll("elsewhere", 0o755))
	for _, from := range []string{"newer", "elsewhere", "nowhere"} {
		_, err := restoreOneOff(w.fs, "backup", "not-restored", from) // the same name again: a failure leaves none behind
		if _, exists := w.fs.Stat("not-restored"); err == nil || !errors.Is(exists, fs.ErrNotExist) {
			t.Errorf("restored with a list from %s", from)
		}
	}
}
