//go:build !race

package arena

import (
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Without it: a region made ahead would be an address, and its first use would still
// wait for memory.
//
//test:norace
func TestPreallocatedRegionIsResident(t *testing.T) {
	a := New()
	defer a.Close()
	first := a.At(a.Alloc(1), 1)
	first[0] = 7
	if n := resident(t, a.regions[0]); n == regionPages() {
		t.Fatalf("all of %d pages are in memory before much is allocated", n)
	}
	for a.ahead == nil {
		a.Alloc(1000)
	}
	next := <-a.ahead
	a.ahead <- next
	for i, r := range []*[RegionBytes]byte{a.regions[0], next} {
		if n := resident(t, r); n != regionPages() {
			t.Errorf("region %d: %d of %d pages are in memory", i, n, regionPages())
		}
	}
	if first[0] != 7 {
		t.Error("a region that was in use lost what it held")
	}
}

func regionPages() int { return RegionBytes / unix.Getpagesize() }

// resident counts the pages of a region that are in memory.
func resident(t *testing.T, r *[RegionBytes]byte) (n int) {
	t.Helper()
	pages := make([]byte, regionPages())
	_, _, errno := unix.Syscall(unix.SYS_MINCORE, uintptr(unsafe.Pointer(r)), RegionBytes, uintptr(unsafe.Pointer(&pages[0])))
	if errno != 0 {
		t.Fatal(errno)
	}
	for _, p := range pages {
		n += int(p & 1)
	}
	return n
}
