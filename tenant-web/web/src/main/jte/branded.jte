@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
@param com.jitrace.app.web.template.LegalLinks legal
@param String title
@param gg.jte.Content content
<!DOCTYPE html>
!{var text = page.text();}
!{var look = page.productSection().look();}
<html lang="${text.language().tag()}" dir="${text.language().direction()}">
<head>
<meta charset="utf-8" />
<link rel="icon" href="data:," />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="robots" content="noindex" />
<meta name="color-scheme" content="light dark" />
<title>${title} · ${page.title()}</title>
<style nonce="${parts.nonce()}">$unsafe{parts.styles()}.band{background:${look.colour().hex()};color:${look.colour().ink()};}
.button.own{background:${look.accent().hex()};color:${look.accent().ink()};}</style>
</head>
<body>
@template.band(text, page.band(), page::inLanguage)
${content}
@template.footer(text, legal, parts)
</body>
</html>
