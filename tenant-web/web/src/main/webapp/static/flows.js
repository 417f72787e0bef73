// Gives the chart of the page Channels its options and the theme's colours, and new data when the page is renewed.
(() => {
  'use strict';
  const COLOURS = { named: '--c1', guessed: '--c2', 'no-place': '--unplaced', outside: '--bad' };
  const token = name => getComputedStyle(document.querySelector('.channel-trend')).getPropertyValue(name).trim();

  const styled = series => {
    const colour = token(COLOURS[series.id]);
    const shape = series.id === 'outside' ? { type: 'line', stack: 'items', borderWidth: 2, pointRadius: 0 } : { stack: 'checks' };
    return { ...series, ...shape, backgroundColor: colour, borderColor: colour, maxBarThickness: 32 };
  };
  const data = ({ labels, datasets }) => ({ labels, datasets: datasets.map(styled) });

  const options = () => {
    const ticks = { color: token('--soft'), maxRotation: 0, precision: 0 };
    return {
      animation: false,
      maintainAspectRatio: false,
      locale: document.documentElement.lang,
      interaction: { mode: 'index', intersect: false },
      plugins: { legend: { position: 'bottom', labels: { color: token('--ink'), boxWidth: 12 } } },
      scales: {
        x: { stacked: true, grid: { display: false }, ticks: { ...ticks, autoSkipPadding: 24 } },
        y: { stacked: true, beginAtZero: true, grid: { color: token('--line') }, ticks },
      },
    };
  };

  // PrimeFaces calls this before it draws the chart.
  window.styleTrend = function () {
    Object.assign(this.cfg.config, { data: data(this.cfg.config.data), options: options() });
  };

  const redraw = () => {
    const chart = window.PrimeFaces?.widgets.trend?.chart;
    if (!chart) return;
    const fresh = data(JSON.parse(document.getElementById('trend-data').value));
    // The series stay the same objects, so that one which was hidden by its legend stays hidden.
    chart.data.datasets.forEach((series, index) => Object.assign(series, fresh.datasets[index]));
    chart.data.labels = fresh.labels;
    chart.options = options();
    chart.update();
  };
  document.addEventListener('renewed', redraw);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
})();
