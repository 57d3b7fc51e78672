package units

import "slices"

// LineDivider computes what Runs.Spread would give to each line, without dividing those amounts among
// the units. It reuses its memory, and the zero value is ready for use.
type LineDivider struct {
	articles []articleShare // by Run.Article
	places   []place        // by Run.Article
	shares   []int64
	repeated Runs // of the articles that are on several lines
}

// place locates an article in the cart.
type place struct {
	lines    int // the number of lines that have it
	lastLine int
}

// Divide returns the share of each line, which is valid until the next call. The runs must be in order
// of position, and their lines and articles must be numbered below lines.
func (d *LineDivider) Divide(rs Runs, lines int, total, coin int64) []int64 {
	d.shares = zeroed(d.shares, lines)
	d.articles = zeroed(d.articles, lines)
	d.places = zeroed(d.places, lines)

	var weight int64

	for i := range rs {
		run := &rs[i]

		if at := &d.places[run.Article]; at.lines == 0 || at.lastLine != run.Line {
			*at = place{lines: at.lines + 1, lastLine: run.Line}
		}

		article := &d.articles[run.Article]
		article.product = run.Product
		article.weight += run.Count * run.Price
		weight += run.Count * run.Price
	}

	if weight == 0 {
		return d.shares
	}

	divideAmongArticles(d.articles, min(total, weight), weight, coin)

	d.repeated = d.repeated[:0]

	for i := range rs {
		if run := &rs[i]; d.places[run.Article].lines == 1 {
			d.shares[run.Line] = d.articles[run.Article].amount
		} else {
			d.repeated = append(d.repeated, *run)
		}
	}

	for article := range d.repeated.Sort(Compare).Groups(SameArticle) {
		for _, run := range article.Spread(d.articles[article[0].Article].amount, coin) {
			d.shares[run.Line] += run.Count * run.Off
		}
	}

	return d.shares
}

// zeroed returns n zero values, in the memory of buf if it is large enough.
func zeroed[T any](buf []T, n int) []T {
	buf = slices.Grow(buf[:0], n)[:n]
	clear(buf)

	return buf
}
