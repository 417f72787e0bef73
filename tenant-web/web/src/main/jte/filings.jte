@param com.jitrace.app.web.template.TemplateContext parts
@for(var line : parts.filings())
  @if(line.address().isEmpty())
    <p data-testid="filing-${line.id()}">${line.text()}</p>
  @else
    <a href="${line.address()}" lang="zh-CN" data-testid="filing-${line.id()}">${line.text()}</a>
  @endif
@endfor
