package queues

import "testing"

func TestParseAck(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		reply                 string
		isStored, isDuplicate bool
	}{
		"stored":             {`{"stream":"S", "domain":"d", "seq":7}`, true, false},
		"duplicate":          {`{"stream":"S","seq":7,"duplicate": true}`, true, true},
		"rejected":           {`{"error":{"code":400,"err_code":10070},"stream":"S","seq":0}`, false, false},
		"no responders":      {``, false, false},
		"another subscriber": {`{"ok":true}`, false, false},
		"unnamed stream":     {`{"stream":""}`, false, false},
		"truncated":          {`{"stream":"S","se`, false, false},
	} {
		if isStored, isDuplicate := parseAck([]byte(tc.reply)); isStored != tc.isStored || isDuplicate != tc.isDuplicate {
			t.Errorf("%s: stored, duplicate = %t, %t, want %t, %t", name, isStored, isDuplicate, tc.isStored, tc.isDuplicate)
		}
	}
}
