// Fits PrimeFaces' fields into the console's forms and dialogs. It runs before the page makes its widgets.
(() => {
  'use strict';
  const widgets = window.PrimeFaces?.widget;
  if (!widgets) return;
  window.PrimeFaces.utils.disableAnimations();

  // Faces repeats a field's own attributes on the elements around its input.
  const REPEATED = ['data-testid', 'aria-describedby'];
  document.addEventListener('DOMContentLoaded', () => {
    const around = '.ui-autocomplete-dropdown, .ui-calendar, .ui-fileupload, .ui-fileupload-buttonbar';
    document.querySelectorAll(around).forEach(part => REPEATED.forEach(name => part.removeAttribute(name)));
  });

  widgets.AutoComplete &&= widgets.AutoComplete.extend({
    init(settings) {
      this._super(settings);
      this.panel.on('mousedown', event => event.preventDefault());
      this.jq.on('focusout', ({ relatedTarget }) => {
        if (!this.jq[0].contains(relatedTarget)) this.hide();
      });
      if (!this.cfg.forceSelection) return;
      // Dictation and the clipboard's menu change a text without a key.
      this.suppressInput = false;
      this.input.on('keydown', ({ key }) => {
        if (key === 'ArrowDown' && this.panel.is(':hidden')) this.search('');
      });
    },
    // A late answer must not cover the next field. The typed text is not marked, because that garbles names with "&".
    showSuggestions() {
      this.panel.children().removeAttr(REPEATED.join(' '));
      if (this.jq[0].contains(document.activeElement)) this._super('');
    },
  });

  // Escape closes an open panel, and not the dialog around it.
  document.addEventListener(
    'keydown',
    event => {
      if (event.key !== 'Escape') return;
      if ([...document.querySelectorAll('.ui-autocomplete-panel, .ui-datepicker')].some(panel => panel.checkVisibility()))
        event.preventDefault();
    },
    true,
  );

  const waitingButtons = new Map();
  const isSending = form => form.querySelector('[data-upload=sending]');
  document.addEventListener(
    'submit',
    event => {
      if (!isSending(event.target)) return;
      event.preventDefault();
      event.submitter?.setAttribute('aria-busy', 'true');
      waitingButtons.set(event.target, event.submitter);
    },
    true,
  );

  widgets.FileUpload &&= widgets.FileUpload.extend({
    init(settings) {
      this._super({ ...settings, onAdd: this.check, oncomplete: this.finish });
      this.status = document.getElementById(`${this.id}_status`);
      this.token = Object.assign(document.createElement('input'), { type: 'hidden', name: `${this.id}_token` });
      this.jq.append(this.token);
      const input = document.getElementById(`${this.id}_input`);
      this.chooseButton.removeAttr('aria-labelledby').attr({
        role: 'button',
        'aria-label': [...document.querySelectorAll(`label[for='${this.id}']`), this.chooseButton[0]]
          .map(part => part.textContent)
          .join(': '),
        'aria-describedby': `${this.status.id} ${input.getAttribute('aria-describedby') ?? ''}`.trim(),
      });
      // PrimeFaces takes the focus away when a key opens the choice of files.
      this.chooseButton.on('keydown', () => this.chooseButton[0].focus());
      this.report('empty', '');
    },
    async check(chosen, send) {
      this.files.forEach(earlier => earlier.ajaxRequest?.abort());
      this.token.value = '';
      this.chosen = chosen;
      this.report('sending', '');
      const file = (await window.smallerPhoto?.(chosen)) ?? chosen;
      if (this.chosen !== chosen) return;
      // A server that stops reading a file is not heard, so its size is checked here.
      if (file.size > Number(this.status.dataset.bytesMax)) return this.report('failed', this.status.dataset.tooLarge);
      send(file);
      file.row.find('[role=progressbar]').attr('aria-label', file.name);
      file.row.find('button').attr({ type: 'button', class: 'ui-fileupload-cancel ui-button quiet tiny' }).text(this.status.dataset.cancel);
    },
    finish(answer, { files, textStatus }) {
      this.token.value = answer?.token ?? '';
      if (this.token.value) return this.report('sent', files[0].name);
      this.files = [];
      this.filesFacet.empty();
      if (textStatus === 'abort') this.report('empty', '');
      else this.report('failed', this.status.dataset.failed);
    },
    report(state, text) {
      this.jq.attr('data-upload', state);
      Object.assign(this.status, { textContent: text, className: state === 'failed' ? 'error' : 'hint' });
      const [form] = this.form;
      if (!waitingButtons.has(form) || (state !== 'failed' && isSending(form))) return;
      const button = waitingButtons.get(form);
      waitingButtons.delete(form);
      button?.removeAttribute('aria-busy');
      if (state === 'sent') form.requestSubmit(button);
    },
    // The row of a finished file goes at once, so that no button moves while it is aimed at.
    removeFileRow(row) {
      row?.remove();
    },
  });
})();
