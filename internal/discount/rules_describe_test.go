package discount

import (
	"encoding/json"
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// membershipContext has a customer who owns the code and is in every segment, or neither.
type membershipContext struct {
	RuleContext
	member bool
}

func (membershipContext) Customer() (*wire.Customer, int64)   { return new(wire.Customer), 0 }
func (c membershipContext) InSegment(string) (in, known bool) { return c.member, true }
func (c membershipContext) IsHolder() bool                    { return c.member }

func TestExplanationReportsActualMembership(t *testing.T) {
	t.Parallel()
	for _, s := range []subject{customerIsHolder, customerSegment} {
		for _, except := range []bool{false, true} {
			for _, member := range []bool{false, true} {
				c := condition{subject: s, except: except, segments: []string{"vip"}}
				got := c.describeCustomer(&RuleRequest{Context: membershipContext{member: member}})
				if got != strconv.FormatBool(member) {
					t.Errorf("subject %v, except %t: got %s, want %t", s, except, got, member)
				}
			}
		}
	}
}

func TestDateDistanceDescriptions(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"$more_than_future":  "more than 4 days ahead",
		"$less_than_future":  "less than 4 days ahead",
		"$is_days_in_future": "4 days ahead",
		"$more_than_ago":     "more than 4 days ago",
		"$less_than_ago":     "less than 4 days ago",
	} {
		d, ok, err := readDateTest("", "ends", name, []json.RawMessage{[]byte("4")})
		if !ok || err != nil || d.describe() != want {
			t.Errorf("%s: got %q, %t, %v; want %q", name, d.describe(), ok, err, want)
		}
	}
}
