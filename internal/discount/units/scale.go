package units

import (
	"cmp"
	"math"
	"math/bits"
	"slices"
)

// Spread divides total among the units in proportion to their prices, and stores each share in Off.
// It modifies rs as Scale does.
func (rs Runs) Spread(total, coin int64) Runs {
	for i := range rs {
		rs[i].Off = rs[i].Price
	}

	return rs.Scale(total, coin)
}

// Scale reduces the proposed discounts proportionally until they add up to at most total. It
// reorders, splits and appends to rs, and returns the result. Shares are multiples of coin where the
// amounts allow it.
//
// Shares are rounded by largest remainder, first among articles and then among the units of each. An
// article's share is thus within one minor unit of its exact value, whatever its quantity. For 1.00
// off three units at 2.00 and one at 1.00:
//
//	articles  0.857 and 0.143 become 0.86 and 0.14
//	units     0.86 becomes 0.29, 0.29 and 0.28
func (rs Runs) Scale(total, coin int64) Runs {
	weight := rs.Off()
	if weight <= total {
		return rs
	}

	if len(rs) == 1 && coin <= 1 && total >= 0 {
		return rs.divideEvenly(total)
	}

	rs.Sort(Compare)

	articles := make([]articleShare, 0, typicalArticles)
	for start := 0; start < len(rs); {
		end := rs.groupEnd(start, SameArticle)
		articles = append(articles, articleShare{start: start, end: end, product: rs[start].Product, weight: rs[start:end].Off()})
		start = end
	}

	divideAmongArticles(articles, total, weight, coin)

	for i := range articles {
		rs = rs.divideAmongUnits(&articles[i], coin)
	}

	return rs
}

// divideEvenly is Scale for a single run. Its first units get the remainder.
func (rs Runs) divideEvenly(total int64) Runs {
	each, remainder := total/rs[0].Count, total%rs[0].Count
	rs[0].Off = each

	if remainder == 0 {
		return rs
	}

	rs = append(rs, rs[0])
	more, less := &rs[0], &rs[1]
	more.Count, more.Off = remainder, each+1
	less.First, less.Count = more.End(), less.Count-remainder

	return rs
}

// typicalArticles is the number of articles that Scale handles without allocating.
const typicalArticles = 8

// articleShare is the part of an amount that belongs to the runs from start up to end.
type articleShare struct {
	start, end int
	product    int
	weight     int64
	amount     int64
	remainder  int64
}

// divideAmongArticles sets the amounts of articles, which are in canonical order.
func divideAmongArticles(articles []articleShare, total, weight, coin int64) {
	isFractional := func(a articleShare) bool { return a.weight%coin != 0 }
	if coin <= 1 || total%coin != 0 || slices.ContainsFunc(articles, isFractional) {
		coin = 1
	}

	left := total
	for i := range articles {
		article := &articles[i]
		article.amount, article.remainder = divide(total/coin, article.weight, weight)
		article.amount *= coin
		left -= article.amount
	}

	if left > 0 {
		roundUpArticles(articles, int(left/coin), coin)
	}
}

// nthLargest returns the nth largest of some non-negative values, counting from 1. It may reorder them.
func nthLargest(values []int64, n int) int64 {
	// Counting has no branch to mispredict, so it is faster than sorting for the lines of most carts.
	const countedMax = 32

	if len(values) > countedMax {
		slices.Sort(values)
		return values[len(values)-n]
	}

	// The result is the smallest value that fewer than n others exceed.
	tooSmall, result := int64(-1), int64(math.MaxInt64)

	for _, candidate := range values {
		if candidate <= tooSmall || candidate >= result {
			continue
		}

		larger := 0
		for _, value := range values {
			if value > candidate {
				larger++
			}
		}

		if larger < n {
			result = candidate
		} else {
			tooSmall = candidate
		}
	}

	return result
}

// roundUpArticles adds a coin to the count articles with the largest remainders. Ties go to the first
// product, and then to the smaller weight.
func roundUpArticles(articles []articleShare, count int, coin int64) {
	const typicalCartMax = 128

	remainders := make([]int64, 0, typicalCartMax)
	for i := range articles {
		remainders = append(remainders, articles[i].remainder)
	}

	threshold := nthLargest(remainders, count)

	tied := make([]int, 0, typicalArticles)

	for i := range articles {
		switch article := &articles[i]; {
		case article.remainder > threshold:
			article.amount += coin
			count--
		case article.remainder == threshold:
			tied = append(tied, i)
		}
	}

	slices.SortFunc(tied, func(a, b int) int {
		first, second := &articles[a], &articles[b]
		return cmp.Or(cmp.Compare(first.product, second.product), cmp.Compare(first.weight, second.weight), cmp.Compare(a, b))
	})

	for _, i := range tied[:count] {
		articles[i].amount += coin
	}
}

// divideAmongUnits stores an article's amount in its runs. Runs that it splits off are appended.
func (rs Runs) divideAmongUnits(article *articleShare, coin int64) Runs {
	if article.weight == 0 {
		return rs
	}

	own := rs[article.start:article.end]

	isFractional := func(r Run) bool { return r.Off%coin != 0 }
	if coin <= 1 || article.amount%coin != 0 || slices.ContainsFunc(own, isFractional) {
		coin = 1
	}

	for i := range own {
		run := &own[i]
		run.Off, run.remainder = divide(article.amount/coin, run.Off, article.weight)
		run.Off *= coin
	}

	left := (article.amount - own.Off()) / coin
	if left == 0 {
		return rs
	}

	slices.SortStableFunc(own, func(a, b Run) int { return cmp.Compare(b.remainder, a.remainder) })

	isTie := func(a, b *Run) bool { return a.remainder == b.remainder && Interchangeable(a, b) }
	for start := article.start; left > 0; {
		end := rs[:article.end].groupEnd(start, isTie)
		count := min(left, rs[start:end].Count())

		rs = rs.roundUp(start, end, count, coin)
		left -= count
		start = end
	}

	return rs
}

// roundUp adds a coin to count of the interchangeable units in rs[start:end]. Lines take part in
// proportion to their quantities, so that equal lines get nearly equal amounts.
func (rs Runs) roundUp(start, end int, count, coin int64) Runs {
	units := rs[start:end].Count()

	for count > 0 {
		lineEnd := rs[:end].groupEnd(start, SameLine)
		lineUnits := rs[start:lineEnd].Count()

		wanted, remainder := divide(count, lineUnits, units)
		if remainder > 0 {
			wanted++
		}

		count -= wanted
		units -= lineUnits

		for i := start; wanted > 0; i++ {
			if run := rs[i]; run.Count > wanted {
				rs = append(rs, run.between(run.First+wanted, run.End()))
				rs[i].Count = wanted
			}

			rs[i].Off += coin
			wanted -= rs[i].Count
		}

		start = lineEnd
	}

	return rs
}

// divide returns amount × part ÷ whole and the remainder. part must not exceed whole.
func divide(amount, part, whole int64) (quotient, remainder int64) {
	high, low := bits.Mul64(uint64(amount), uint64(part))
	q, r := bits.Div64(high, low, uint64(whole))

	return int64(q), int64(r)
}
