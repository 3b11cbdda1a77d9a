// The weights of Sphinx's search. Internals and long generated lists come after the other pages.
var Scorer = {
  score: ([page, , , , score]) =>
    /^(adr\/|states\/|repository\/|protocols$|benchmarks$|contributing$|http-|command-help$)/.test(page) ? score / 10 : score,
  title: 15,
  partialTitle: 7,
  term: 5,
  partialTerm: 2,
  objNameMatch: 11,
  objPartialMatch: 6,
  objPrio: {},
  objPrioDefault: 0,
};
