package diskspace

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Without it: a program that fills the disk again and again takes half of the reserve at every start, and after a few of them
// the server does not come up any more.
func TestAnyNumberOfStartsOnADiskThatIsFilledAgain(t *testing.T) {
	d := &small{FS: vfs.NewMem(), size: 100 * mb}
	if err := New(d, "", 64*mb, "reserve").Hold(); err != nil {
		t.Fatal(err)
	}
	for start := range 200 {
		u, err := d.GetDiskUsage("")
		if err != nil {
			t.Fatal(err)
		}
		d.others += u.AvailBytes
		r := New(d, "", 64*mb, "reserve")
		f, err := r.Emergency(d, func() {}).Create("log", vfs.WriteCategoryUnspecified) // in place of the one before
		if err != nil {
			t.Fatal(err)
		}
		_, err = f.Write(make([]byte, mb))
		if err = errors.Join(err, f.Close(), r.HoldAgain()); err != nil {
			t.Fatalf("start %d: %v", start+1, err)
		}
	}
}
