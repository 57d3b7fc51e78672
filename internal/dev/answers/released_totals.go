package answers

import (
	"fmt"
	"regexp"
	"strconv"
)

var totalsAfterReturn = regexp.MustCompile(`"total_amount":(\d+),([^{\[]*)"returned_amount":(\d+),"returned_discount_amount":(\d+)`)

// WithReleasedTotals restates the orders of a response as v1.7.0 did. Its total_amount and returned_amount both
// included the deductions from returned goods.
func WithReleasedTotals(response string) string {
	return totalsAfterReturn.ReplaceAllStringFunc(response, func(fields string) string {
		found := totalsAfterReturn.FindStringSubmatch(fields)
		amount := func(group int) int64 {
			value, _ := strconv.ParseInt(found[group], 10, 64) // only digits

			return value
		}

		return fmt.Sprintf(`"total_amount":%d,%s"returned_amount":%d`, amount(1)+amount(4), found[2], amount(3)+amount(4))
	})
}
