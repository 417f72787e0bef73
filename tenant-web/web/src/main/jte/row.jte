@param com.jitrace.app.text.Texts text
@param String name
@param com.jitrace.app.web.publicpage.VerdictRows.Row row
@param gg.jte.Content more = null
<i class="${row.answer()}" role="img" aria-label="${text.say("mark." + row.answer())}">${row.sign()}</i>
<p data-testid="row-${name}" data-answer="${row.answer()}"><small>${text.say("page.row." + name)}</small> ${row.words()}${text.betweenSentences()}${more}</p>
