package workerpool

import (
	"sync"
	"testing"
	"testing/synctest"
)

func TestEveryJobRunsOnce(t *testing.T) {
	var c Pool
	defer c.Close()
	var mu sync.Mutex
	runs := map[int]int{}
	var done sync.WaitGroup
	for giver := range 8 {
		done.Go(func() {
			for i := range 500 {
				done.Add(1)
				c.Go(func() {
					defer done.Done()
					mu.Lock()
					defer mu.Unlock()
					runs[giver*500+i]++
				})
			}
		})
	}
	done.Wait()
	if len(runs) != 4000 {
		t.Fatalf("%d jobs ran, want 4000", len(runs))
	}
	for i, n := range runs {
		if n != 1 {
			t.Fatalf("job %d ran %d times", i, n)
		}
	}
}

// A job may give another one and wait for it, as often as it likes.
func TestJobsThatWaitForJobs(t *testing.T) {
	var c Pool
	defer c.Close()
	var dig func(deep int)
	dig = func(deep int) {
		if deep == 0 {
			return
		}
		done := make(chan struct{})
		c.Go(func() { defer close(done); dig(deep - 1) })
		<-done
	}
	dig(3 * idleMax)
}

func TestGoroutinesAreReusedAndReleased(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Pool
		for _, crowd := range []struct{ jobs, stay int }{{3, 3}, {3, 3}, {2 * idleMax, idleMax}} {
			end := make(chan struct{})
			for range crowd.jobs {
				c.Go(func() { <-end })
			}
			close(end)
			synctest.Wait()
			if len(c.idle) != crowd.stay {
				t.Errorf("after %d jobs %d goroutines stay, want %d", crowd.jobs, len(c.idle), crowd.stay)
			}
		}
		c.Close()
		c.Go(func() {})
		synctest.Wait()
		if len(c.idle) != 0 {
			t.Errorf("%d goroutines stay after Close", len(c.idle))
		}
	}) // fails while a goroutine is left
}
