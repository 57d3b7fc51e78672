package shopload

import (
	"cmp"
	"sync"
	"sync/atomic"
)

// workers overlap their waits for the disk and for jobs.
const workers = 16

// InParallel calls do for 0 to n-1, for setup, audits and cleanup. It stops at an error and returns it.
func InParallel(n int, do func(i int) error) error {
	errs := make([]error, workers)
	var failed atomic.Bool
	var running sync.WaitGroup

	for worker := range workers {
		running.Go(func() {
			for i := worker; i < n && !failed.Load(); i += workers {
				if errs[worker] = do(i); errs[worker] != nil {
					failed.Store(true)
				}
			}
		})
	}
	running.Wait()

	return cmp.Or(errs...)
}
