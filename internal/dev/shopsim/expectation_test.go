package shopsim

import "testing"

func TestVerify(t *testing.T) {
	t.Parallel()

	op := expecting(get("/v1/orders/o"), fields{"status": "PAID", "metadata.note": ""})

	for body, wantError := range map[string]bool{
		`{"status":"PAID","amount":1}`: false,
		`{"status":"CREATED"}`:         true,
		`{}`:                           true,
		`{"status":"PAID","metadata":{"note":"a"}}`: true,
		`{"status":"PAID","key":"forbidden"}`:       true,
	} {
		if err := op.Verify(mustParse(t, body)); (err != nil) != wantError {
			t.Errorf("Verify(%s) = %v, want an error: %t", body, err, wantError)
		}
	}
}
