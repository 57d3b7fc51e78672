// Command fakegen writes httpapi/fake_gen_test.go: the methods of the fake engine that the tests do
// not define themselves. Each records its arguments and returns an empty result.
//
// It only parses the source, so it works while the tests do not compile.
package main

//go:generate go run . -dir ../../../httpapi Engine planService planReporter backtestService backtestPreviewer promotionReporter priceService orderReversalService storePromotionService
