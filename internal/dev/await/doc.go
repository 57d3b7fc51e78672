// Package await polls for conditions in tests, with a timeout long enough for a loaded machine.
package await
