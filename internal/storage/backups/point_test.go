package backups

import "testing"

func TestOneOffBackupIsRecognized(t *testing.T) {
	t.Parallel()

	const finished = 1000

	tests := map[string]struct {
		recorded *bool
		bases    int
		until    int64
		want     bool
	}{
		"one-off":                         {new(true), 1, finished, true},
		"continuous, just begun":          {new(false), 1, finished, false},
		"v1.7.0, ends with its only base": {nil, 1, finished, true},
		"v1.7.0, has later log":           {nil, 1, finished + 1, false},
		"v1.7.0, has an earlier base":     {nil, 2, finished, false},
	}

	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			p := Point{Until: tt.until, stretch: stretch{bases: make([]baseRef, tt.bases)}}

			if got := p.isOneOff(&baseManifest{Until: finished, OneOff: tt.recorded}); got != tt.want {
				t.Errorf("one-off = %t, want %t", got, tt.want)
			}
		})
	}
}
