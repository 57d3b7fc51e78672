package arena

import "testing"

// Without this a system that has no memory left ends the process at the next region,
// without a word to anybody before. What is left of the last one serves what must not fail.
func TestMapFailureIsDetectedEarly(t *testing.T) {
	a := New()
	defer a.Close()
	gives := make(chan bool)
	a.mapRegion = func() *[RegionBytes]byte {
		if !<-gives {
			return nil
		}
		return newRegion()
	}
	give := func(ok bool) { gives <- ok }
	go give(true)
	a.Alloc(Unit)
	for range (aheadUnitsFirst + aheadUnits/2) / 64 { // past the point from which the next region is made
		a.Alloc(64 * Unit)
	}
	give(false)
	give(false) // asked again, so the first refusal is noted
	if !a.Starved() {
		t.Error("the refusal of the system is not known")
	}
	a.Alloc(64 * Unit) // there is room yet
	give(true)
	next := <-a.ahead
	if a.Starved() || next == nil {
		t.Error("memory that is there again is not known")
	}
	freeRegion(next)
	a.ahead = nil
}
