// Gives a page's chart its options and the theme's colours, and new data when the page is renewed.
(() => {
  'use strict';
  const COLOURS = {
    named: '--c1',
    guessed: '--c2',
    'no-place': '--edge',
    outside: '--bad',
    sold: '--c1',
    stock: '--c2',
    way: '--c3',
    'year-shipped': '--c1',
    'year-sold': '--c2',
    'year-diverted': '--bad',
  };
  const COMPACT = { notation: 'compact', minimumFractionDigits: 0, maximumFractionDigits: 1 };
  const token = name => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

  const styled = series => {
    const colour = token(COLOURS[series.id]);
    const shape = series.id === 'outside' ? { type: 'line', stack: 'items', borderWidth: 2, pointRadius: 0 } : {};
    return { stack: 'checks', ...series, ...shape, backgroundColor: colour, borderColor: colour, maxBarThickness: 32 };
  };
  const data = () => {
    const { labels, datasets } = JSON.parse(document.getElementById('chart-data').value);
    return { labels, datasets: datasets.map(styled) };
  };

  const options = () => {
    const ticks = { color: token('--soft'), maxRotation: 0, precision: 0 };
    const names = { stacked: true, grid: { display: false }, ticks };
    const amounts = { stacked: true, beginAtZero: true, grid: { color: token('--line') }, ticks: { ...ticks, format: COMPACT } };
    // Days run from left to right; other names need a line each.
    const inRows = 'inRows' in document.getElementById('chart-data').dataset;
    return {
      indexAxis: inRows ? 'y' : 'x',
      animation: false,
      maintainAspectRatio: false,
      locale: document.documentElement.lang,
      interaction: { mode: 'index', intersect: false, axis: inRows ? 'y' : 'x' },
      plugins: { legend: { position: 'bottom', labels: { color: token('--ink'), boxWidth: 12 } } },
      scales: inRows ? { x: amounts, y: names } : { x: { ...names, ticks: { ...ticks, autoSkipPadding: 24 } }, y: amounts },
    };
  };

  // PrimeFaces calls this before it draws the chart.
  window.styleChart = function () {
    Object.assign(this.cfg.config, { data: data(), options: options() });
  };

  const redraw = () => {
    const chart = window.PrimeFaces?.widgets.chart?.chart;
    if (!chart) return;
    const fresh = data();
    // The series stay the same objects, so that one which was hidden by its legend stays hidden.
    chart.data.datasets.forEach((series, index) => Object.assign(series, fresh.datasets[index]));
    chart.data.labels = fresh.labels;
    chart.options = options();
    chart.update();
  };
  document.addEventListener('renewed', redraw);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
})();
